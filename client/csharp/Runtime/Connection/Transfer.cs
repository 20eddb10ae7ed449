using System;
using System.IO;
using System.Linq;
using System.Net;
using System.Net.Http;
using System.Net.Http.Headers;
using System.Text;
using System.Threading;
using System.Threading.Tasks;

namespace Quorate
{
    /// <summary>One upload or download, in parts. After a network failure it continues with a new link.</summary>
    internal sealed class Transfer : IDisposable
    {
        /// <summary>How often in a row it may fail without progress, although the session works.</summary>
        private const int MaxFailures = 30;

        // A request is repeated if it takes a minute longer than its bytes at the slowest rate that nodes accept.
        private const int StallMillis = 60_000, SlowestBytesPerMilli = 4;
        private const int RangeBytes = 1 << 20, MaxPartBytes = 64 << 20, MaxErrorBytes = 4096;

        private readonly Link _link;
        private readonly HttpMessageInvoker _http;
        private readonly IProgress<long>? _progress;
        private readonly CancellationToken _cancel;
        private readonly bool _readsOnPool;
        private int _failures;

        public Transfer(Link link, HttpMessageHandler? handler, IProgress<long>? progress, CancellationToken cancel)
        {
            (_link, _http, _progress, _cancel) = (link, new(handler ?? new HttpClientHandler(), handler == null), progress, cancel);
            _readsOnPool = UsesThreads(handler);
        }

        public void Dispose() => _http.Dispose();

        public async Task<MessageElement> UploadAsync(BeginUpload header, Stream content)
        {
            if (!content.CanSeek) throw new QuorateException(ErrorCode.Invalid, "an upload needs a stream that can seek, to resume after a failure");
            header.Size = (ulong)content.Length;
            while (true)
            {
                var upload = await _link.CallAsync(header, _cancel);
                if (await PutPartsAsync(upload, content, (long)header.Size))
                {
                    return await _link.CallAsync(new FinishUpload { Conversation = header.Conversation, FileId = upload.FileId }, _cancel);
                }
            }
        }

        public async Task DownloadAsync(GetFileLinks query, Stream destination)
        {
            FileVariant? file = null;
            for (long done = 0; ;)
            {
                file ??= await LocateAsync(query);
                Report(done);
                var (start, count) = (done, (int)Math.Min((long)file.Size - done, RangeBytes));
                if (count <= 0) return;
                using var request = NewRequest(HttpMethod.Get, file.Url);
                request.Headers.Range = new RangeHeaderValue(start, start + count - 1);
                var part = await ExchangeAsync(request, count, async (status, body, cancel) =>
                {
                    // A proxy may ignore the range.
                    for (var skip = status == HttpStatusCode.PartialContent ? 0 : start; skip > 0; skip -= RangeBytes) await ReadAsync(body, RangeBytes, cancel);
                    var bytes = await ReadAsync(body, count, cancel);
                    return bytes.Length == count ? bytes : throw new IOException("the response is too short");
                });
                if (part == null) file = null;
                else await destination.WriteAsync(part, 0, count, _cancel);
                done += part?.Length ?? 0;
            }
        }

        /// <summary>The runtime's handler needs threads anyway. An app's own may have none, as in WebGL, or need the main thread.</summary>
        private static bool UsesThreads(HttpMessageHandler? handler) =>
            handler is DelegatingHandler outer ? UsesThreads(outer.InnerHandler) : handler is null or HttpClientHandler;

        private static async Task<byte[]> ReadAsync(Stream stream, int most, CancellationToken cancel)
        {
            var (bytes, count) = (new byte[most], 0);
            for (var read = 1; read > 0 && count < most; count += read) read = await stream.ReadAsync(bytes, count, most - count, cancel);
            Array.Resize(ref bytes, count);
            return bytes;
        }

        private static QuorateException RefusalOf(HttpResponseMessage response, string body)
        {
            var (code, status) = (Array.IndexOf(ErrorCodes.Names, Json.Member(body, "code")), (int)response.StatusCode);
            return new(new ErrorInfo
            {
                Code = code >= 0 ? (uint)code : (uint)(status >= 500 ? ErrorCode.Unavailable : ErrorCode.Invalid),
                Text = Json.Member(body, "error") ?? $"HTTP status {status}", // the page of a proxy is not JSON
                RetryAfterMillis = (uint)(response.Headers.RetryAfter?.Delta?.TotalMilliseconds ?? 0),
            });
        }

        private void Report(long bytes) => _link.Loop.Emit(() => _progress?.Report(bytes));

        private HttpRequestMessage NewRequest(HttpMethod method, string path) => new(method, Servers.HttpBase(_link.Latest!.Server) + path);

        private async Task<FileVariant> LocateAsync(GetFileLinks query)
        {
            var found = await _link.CallAsync(query, _cancel);
            return found.Links.FirstOrDefault()?.Original ??
                throw new QuorateException(found.Skipped.FirstOrDefault()?.Error ?? new() { Text = "the response has no link" });
        }

        private async Task<bool> PutPartsAsync(Upload upload, Stream content, long size)
        {
            if (upload.PartSize is 0 or > MaxPartBytes) throw new QuorateException(ErrorCode.Internal, $"the node wants parts of {upload.PartSize} bytes");
            for (var done = (long)upload.Received; ;)
            {
                Report(done);
                var count = (int)Math.Min(size - done, (long)upload.PartSize);
                if (count <= 0) return true;
                content.Position = done;
                var part = await ReadAsync(content, count, _cancel);
                if (part.Length < count) throw new QuorateException(ErrorCode.Invalid, "the file has shrunk during the upload");
                using var request = NewRequest(HttpMethod.Put, $"{upload.Url}?offset={done}");
                request.Content = new ByteArrayContent(part);
                if (await ExchangeAsync(request, count, (_, body, cancel) => ReadAsync(body, MaxErrorBytes, cancel)) == null) return false;
                done += count;
            }
        }

        /// <summary>Makes a request. If a new link or another node may help, it pauses and returns null.</summary>
        private async Task<byte[]?> ExchangeAsync(HttpRequestMessage request, int bytes, Func<HttpStatusCode, Stream, CancellationToken, Task<byte[]>> read)
        {
            // It ends with the session, whose pings notice a silent node much sooner.
            using var scope = CancellationTokenSource.CreateLinkedTokenSource(_cancel, _link.Latest!.Life.Token);
            var stop = _link.Loop.After(StallMillis + bytes / SlowestBytesPerMilli, scope.Cancel);
            QuorateException failure;
            try
            {
                using var response = await _http.SendAsync(request, scope.Token);
                using var body = response.Content == null ? Stream.Null : await response.Content.ReadAsStreamAsync();
                if (!response.IsSuccessStatusCode) throw RefusalOf(response, Encoding.UTF8.GetString(await ReadAsync(body, MaxErrorBytes, scope.Token)));
                // On the loop, each read that is not ready costs a frame, and on Mono a read yields one TLS record.
                Task<byte[]> Read() => read(response.StatusCode, body, scope.Token);
                var result = await (_readsOnPool ? Task.Run(Read) : Read());
                _failures = 0;
                return result;
            }
            catch (Exception error)
            {
                failure = error as QuorateException ?? new(ErrorCode.Unavailable, "the transfer of a file was interrupted", error);
            }
            finally
            {
                stop();
            }
            var mayHelp = failure.IsTemporary || failure.RetryMillis > 0 || failure.Code is ErrorCode.Conflict or ErrorCode.Unauthenticated;
            if (!mayHelp || ++_failures > MaxFailures) throw failure;
            var ended = new Condition(_link.Loop);
            using var registration = _link.Life.Token.Register(ended.Notify);
            await ended.UntilAsync(() => _link.Life.Error != null, failure.RetryMillis + _link.Loop.Backoff(_failures), _cancel);
            return null;
        }
    }
}
