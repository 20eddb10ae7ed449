import 'dart:async';
import 'dart:convert';
import 'dart:io';
import 'dart:math';
import 'dart:typed_data';

import 'cancellation.dart';
import 'connection/core.dart';
import 'connection/http.dart';
import 'exception.dart';
import 'file_source.dart';
import 'streams.dart';
import 'waiting.dart';
import 'wire/codec.dart';
import 'wire/message.dart';

/// How often in a row a transfer may fail without progress, although the session works.
const _maxFailures = 30;

/// A request is repeated if it takes longer than this, plus its bytes at the slowest rate that
/// nodes accept.
const _stall = Duration(minutes: 1);
const _slowestBytesPerMilli = 4;

/// How much of a download is requested at a time.
const _rangeBytes = 1 << 20;
const _maxErrorBytes = 4096;

/// One upload or download. Network failures are retried with a new link.
final class Transfer {
  Transfer(this._core, this._conversation, this._onProgress);

  final Core _core;
  final String _conversation;
  final void Function(Progress)? _onProgress;
  int _failures = 0;

  /// The connection that the requests share, until one fails.
  (HttpClient, Cancellation)? _http;

  Future<MessageElement> upload(FileSource file, String key, Cancellation cancel) async {
    final header = BeginUpload(
      conversation: _conversation,
      key: key,
      name: file.name,
      size: file.size,
      contentType: file.contentType,
    );
    for (;;) {
      final upload = await _core.call(header, cancel: cancel);
      if (!await _putParts(upload, file, cancel)) continue;
      final finish = FinishUpload(conversation: _conversation, fileId: upload.fileId);
      return _withMeasures(await _core.call(finish, cancel: cancel), file.media);
    }
  }

  Future<bool> _putParts(Upload upload, FileSource file, Cancellation cancel) async {
    for (var done = upload.received; ;) {
      _onProgress?.call((bytes: done, total: file.size));
      if (done >= file.size) return true;
      final part = await cancel.race(readPart(file, done, max(upload.partSize, 1)));
      final stored = await _exchange(part.length, cancel, (http) async {
        final request = await http.putUrl(Uri.parse('${_core.httpBase}${upload.url}?offset=$done'));
        request
          ..contentLength = part.length
          ..headers.contentType = ContentType.binary
          ..add(part);
        return _read(await _succeeded(request), 0, _maxErrorBytes);
      });
      if (stored == null) return false;
      done += part.length;
    }
  }

  Stream<List<int>> download(String fileId) {
    var done = 0;
    FileVariant? file;
    Uint8List? part;
    return pullStream(
      wait: (listening) async {
        while (part == null) {
          final link = file ??= await _locate(fileId, listening);
          _onProgress?.call((bytes: done, total: link.size));
          if (done >= link.size) return false;
          part = await _getPart(link, done, listening);
          if (part == null) file = null;
        }
        return true;
      },
      take: () {
        final taken = part!;
        part = null;
        done += taken.length;
        return taken;
      },
      onEnd: () {},
    );
  }

  Future<FileVariant> _locate(String fileId, Cancellation cancel) async {
    final request = GetFileLinks(conversation: _conversation, fileIds: [fileId]);
    final found = await _core.call(request, cancel: cancel);
    if (found.skipped.firstOrNull?.error case final error?) throw QuorateException.fromInfo(error);
    return found.links.firstOrNull?.original ??
        (throw const QuorateException(Code.internal, 'the response has no link'));
  }

  Future<Uint8List?> _getPart(FileVariant file, int start, Cancellation cancel) =>
      _exchange(_rangeBytes, cancel, (http) async {
        final request = await http.getUrl(Uri.parse('${_core.httpBase}${file.url}'));
        request.headers.set(HttpHeaders.rangeHeader, 'bytes=$start-${start + _rangeBytes - 1}');
        final response = await _succeeded(request);
        // A proxy may ignore the range.
        final skip = response.statusCode == HttpStatus.partialContent ? 0 : start;
        final part = await _read(response, skip, file.size - start);
        return part.isNotEmpty ? part : throw const HttpException('the response is empty');
      });

  /// Makes a request. If a new link or another node may help, it pauses and returns null.
  Future<Uint8List?> _exchange(
    int bytes,
    Cancellation cancel,
    Future<Uint8List> Function(HttpClient) request,
  ) async {
    if (_http?.$2.isCancelled ?? true) {
      // It ends with the session, whose pings notice a silent node much sooner.
      final scope = (_core.link.session?.scope ?? _core.lifetime).child(cancel);
      _http = (
        httpClientFor(Uri.parse(_core.httpBase), _core.options.securityContext, scope),
        scope,
      );
    }
    final (http, scope) = _http!;
    final timer = Timer(
      _stall + Duration(milliseconds: bytes ~/ _slowestBytesPerMilli),
      () => scope.cancel(const HttpException('the request has stalled')),
    );
    final QuorateException failure;
    try {
      final body = await scope.race(request(http));
      _failures = 0;
      return body;
    } on Object catch (error) {
      failure = error is _Refusal ? error.exception : networkError(error, 'transfer a file');
    } finally {
      timer.cancel();
    }
    scope.cancel();
    final isTemporary =
        failure.code.retryable ||
        failure.retryAfter > Duration.zero ||
        const {Code.conflict, Code.unauthenticated}.contains(failure.code);
    if (!isTemporary || ++_failures > _maxFailures) throw failure;
    await _core.lifetime.within(
      cancel,
      (both) => pause(failure.retryAfter + backoff(_failures), both),
    );
    return null;
  }
}

/// An error response of a node, or of a proxy before it.
final class _Refusal implements Exception {
  const _Refusal(this.exception);

  final QuorateException exception;
}

Future<HttpClientResponse> _succeeded(HttpClientRequest request) async {
  final response = await request.close();
  final status = response.statusCode;
  if (status ~/ 100 == 2) return response;
  var (name, text) = ('', 'HTTP status $status');
  try {
    if (jsonDecode(decodeText(await _read(response, 0, _maxErrorBytes))) case {
      'code': final String code,
      'error': final String error,
    }) {
      (name, text) = (code, error);
    }
  } on FormatException {
    // The page of a proxy is not JSON.
  }
  final seconds = int.tryParse(response.headers[HttpHeaders.retryAfterHeader]?.first ?? '');
  throw _Refusal(
    QuorateException(
      Code.values.where((code) => code.protoName == name).firstOrNull ??
          (status >= 500 ? Code.unavailable : Code.invalid),
      text,
      retryAfter: Duration(seconds: seconds ?? 0),
    ),
  );
}

/// Reads at most [most] bytes of a body, after the first [skip].
Future<Uint8List> _read(Stream<List<int>> body, int skip, int most) async {
  final kept = BytesBuilder(copy: false);
  var toSkip = skip;
  await for (final bytes in body) {
    kept.add(toSkip == 0 ? bytes : bytes.sublist(min(toSkip, bytes.length)));
    toSkip = max(toSkip - bytes.length, 0);
    if (kept.length > most) return kept.takeBytes().sublist(0, most);
  }
  return kept.takeBytes();
}

/// Adds the app's measures where the node has none.
MessageElement _withMeasures(MessageElement element, Media known) {
  Media? complete(Media? media) => media?.copyWith(
    width: media.width == 0 ? known.width : null,
    height: media.height == 0 ? known.height : null,
    seconds: media.seconds == 0 ? known.seconds : null,
  );
  return MessageElement(
    image: complete(element.image),
    audio: complete(element.audio),
    video: complete(element.video),
    file: complete(element.file),
    unknownFields: element.unknownFields,
  );
}
