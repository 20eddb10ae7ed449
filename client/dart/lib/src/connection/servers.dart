import '../exception.dart';
import '../wire/message.dart';

/// The URLs that the client can connect to. Their scheme is http or https.
final class Servers {
  Servers(List<String> servers)
    : _preferred = [
        for (final text in servers)
          _parse(text) ??
              (throw QuorateException(
                Code.invalid,
                'server "$text": want ws://, wss://, http:// or https:// and a host',
              )),
      ] {
    if (servers.isEmpty) throw const QuorateException(Code.invalid, 'name at least one server');
  }

  final List<Uri> _preferred;
  List<Uri> _learned = const [];

  /// Remembers nodes. They are shuffled, so that the clients of a dead node spread over the others.
  void learn(Uri from, List<NodeInfo> nodes) =>
      _learned = [for (final node in nodes) ?_reach(from, node)]..shuffle();

  /// Returns the servers to try: [last] at the end, and the node that it has recommended first.
  List<Uri> order(Uri? last, NodeInfo? recommended) {
    final first = last == null || recommended == null ? null : _reach(last, recommended);
    final all = {?first, ..._preferred, ..._learned};
    final hasLast = all.remove(last);
    return [...all, if (hasLast) last!];
  }
}

/// A client that came over TLS never continues without it.
Uri? _reach(Uri from, NodeInfo node) {
  final url = _parse(node.http);
  if (url == null || from.isScheme('https') && !url.isScheme('https')) return null;
  return url.path == '/' ? url.replace(path: from.path) : url;
}

Uri? _parse(String text) {
  final url = Uri.tryParse(text.trim().replaceFirst(RegExp('^ws', caseSensitive: false), 'http'));
  if (url == null || !const {'http', 'https'}.contains(url.scheme)) return null;
  if (url.host.isEmpty || url.port > 0xffff) return null;
  return url.removeFragment().replace(path: url.path.isEmpty ? '/' : url.path);
}

/// Returns a server's URL without the parts that may hold credentials.
String nameOf(Uri server) => server.origin + server.path;

/// Returns where the node behind a WebSocket's URL serves HTTP.
String httpBaseOf(Uri server) => server.origin + server.path.replaceFirst(RegExp(r'(/ws)?/?$'), '');
