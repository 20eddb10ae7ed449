using System;
using System.IO;
using System.Linq;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Net.WebSockets;
using System.Reflection;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Text;
using System.Threading;
using System.Threading.Tasks;

namespace Quorate
{
    /// <summary>
    /// Opens a WebSocket over TLS where ClientWebSocket cannot: on Mono, that class never calls the app's
    /// certificate callback (mono/mono#8660). Only the handshakes are done here. The runtime still does the framing.
    /// </summary>
    internal static class TlsHandshake
    {
        private const int MaxHeadBytes = 16 << 10, BufferBytes = 4096;

        public static bool IsNeeded(Uri url, ClientWebSocketOptions options) =>
            url.Scheme == "wss" && Type.GetType("Mono.Runtime") != null && CallbackOf(options) != null;

        /// <summary>Connects. Cancelling <paramref name="abort"/> drops the connection, also after this has returned.</summary>
        public static async Task<WebSocket> ConnectAsync(Uri url, ClientWebSocketOptions options, CancellationToken abort)
        {
            var stream = new SslStream(new NetworkStream(await DialAsync(url, abort), ownsSocket: true), false, CallbackOf(options));
            try
            {
                await stream.AuthenticateAsClientAsync(url.IdnHost, options.ClientCertificates, SslProtocols.None, false);
                var key = Convert.ToBase64String(Guid.NewGuid().ToByteArray());
                var request = Encoding.UTF8.GetBytes(RequestOf(url, options, key));
                await stream.WriteAsync(request, 0, request.Length, abort);
                CheckResponse(await ReadHeadAsync(stream, abort), key);
                return WebSocket.CreateClientWebSocket(
                    stream, DefaultSocket.Subprotocol, BufferBytes, BufferBytes, options.KeepAliveInterval, false, WebSocket.CreateClientBuffer(BufferBytes, BufferBytes));
            }
            catch
            {
                stream.Dispose();
                throw;
            }
        }

        /// <summary>.NET Standard 2.0 lacks the property. Unity has it, and would strip a getter that only reflection uses.</summary>
        private static RemoteCertificateValidationCallback? CallbackOf(ClientWebSocketOptions options) =>
#if UNITY_2021_2_OR_NEWER
            options.RemoteCertificateValidationCallback;
#else
            Property(options, "RemoteCertificateValidationCallback") as RemoteCertificateValidationCallback;
#endif

        private static object? Property(ClientWebSocketOptions options, string name) =>
            typeof(ClientWebSocketOptions).GetProperty(name, BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic)?.GetValue(options);

        private static async Task<Socket> DialAsync(Uri url, CancellationToken abort)
        {
            Exception failure = new SocketException((int)SocketError.HostNotFound);
            foreach (var address in await Dns.GetHostAddressesAsync(url.IdnHost))
            {
                abort.ThrowIfCancellationRequested();
                Socket? socket = null;
                try
                {
                    socket = new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
                    abort.Register(socket.Dispose);
                    await socket.ConnectAsync(address, url.Port);
                    return socket;
                }
                catch (SocketException error)
                {
                    socket?.Dispose();
                    failure = error;
                }
            }
            throw failure;
        }

        private static string RequestOf(Uri url, ClientWebSocketOptions options, string key)
        {
            var headers = new WebHeaderCollection
            {
                ["Host"] = (url.HostNameType == UriHostNameType.IPv6 ? url.Host : url.IdnHost) + (url.IsDefaultPort ? "" : ":" + url.Port),
                ["Connection"] = "Upgrade",
                ["Upgrade"] = "websocket",
                ["Sec-WebSocket-Version"] = "13",
                ["Sec-WebSocket-Key"] = key,
                ["Sec-WebSocket-Protocol"] = DefaultSocket.Subprotocol,
            };
            if (options.Cookies?.GetCookieHeader(url) is { Length: > 0 } cookies) headers["Cookie"] = cookies;
            if (Property(options, "RequestHeaders") is WebHeaderCollection own) // SetRequestHeader has no public getter
            {
                foreach (var name in own.AllKeys) headers[name] = own[name];
            }
            return $"GET {url.PathAndQuery} HTTP/1.1\r\n{headers}";
        }

        /// <summary>It reads single bytes, because what follows the head belongs to the WebSocket.</summary>
        private static async Task<string> ReadHeadAsync(Stream stream, CancellationToken abort)
        {
            var (head, count) = (new byte[MaxHeadBytes], 0);
            for (; count < 4 || Encoding.ASCII.GetString(head, count - 4, 4) != "\r\n\r\n"; count++)
            {
                if (count == head.Length) throw new WebSocketException("the response to the WebSocket handshake is too long");
                if (await stream.ReadAsync(head, count, 1, abort) == 0) throw new WebSocketException("the server has closed the connection during the WebSocket handshake");
            }
            return Encoding.ASCII.GetString(head, 0, count);
        }

        /// <summary>Makes the checks of RFC 6455, section 4.1.</summary>
        [System.Diagnostics.CodeAnalysis.SuppressMessage("Security", "CA5350", Justification = "RFC 6455 prescribes SHA-1.")]
        private static void CheckResponse(string head, string key)
        {
            var lines = head.Split('\n').Select(line => line.Trim()).ToList();
            if (lines[0].Split(' ').ElementAtOrDefault(1) != "101") throw new WebSocketException("the server has refused the WebSocket: " + lines[0]);
            var headers = lines.Skip(1).Select(line => line.Split(":".ToCharArray(), 2)).Where(pair => pair.Length == 2)
                .SelectMany(pair => pair[1].Split(','), (pair, value) => (Name: pair[0], Value: value.Trim()))
                .ToLookup(header => header.Name, header => header.Value, StringComparer.OrdinalIgnoreCase);
            using var sha1 = SHA1.Create();
            var accept = Convert.ToBase64String(sha1.ComputeHash(Encoding.ASCII.GetBytes(key + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11")));
            var isValid = headers["Upgrade"].Contains("websocket", StringComparer.OrdinalIgnoreCase) &&
                headers["Connection"].Contains("upgrade", StringComparer.OrdinalIgnoreCase) &&
                headers["Sec-WebSocket-Accept"].Contains(accept) &&
                headers["Sec-WebSocket-Protocol"].All(name => name == DefaultSocket.Subprotocol) &&
                !headers["Sec-WebSocket-Extensions"].Any();
            if (!isValid) throw new WebSocketException("the response to the WebSocket handshake is invalid");
        }
    }
}
