using System;
using System.IO;
using System.Net.WebSockets;
using System.Threading.Tasks;

namespace Quorate
{
    /// <summary>A socket over <see cref="ClientWebSocket"/>, which reads and writes on the thread pool.</summary>
    public sealed class DefaultSocket : ISocket
    {
        private readonly ClientWebSocket _socket = new();
        private readonly ISocketListener _listener;
        private Task _sending = Task.CompletedTask;

        /// <summary>Starts to connect. <paramref name="configure"/> can set a proxy, or trust a private CA.</summary>
        public DefaultSocket(Uri url, ISocketListener listener, Action<ClientWebSocketOptions>? configure = null)
        {
            _listener = listener;
            _socket.Options.AddSubProtocol("quorate.v1");
            _socket.Options.KeepAliveInterval = TimeSpan.Zero; // the protocol has its own pings
            configure?.Invoke(_socket.Options);
            _ = Task.Run(() => ReadAsync(url));
        }

        /// <inheritdoc/>
        public void Send(byte[] message) => _sending = SendAsync(_sending, message);

        /// <inheritdoc/>
        public void Dispose()
        {
            _socket.Abort();
            _socket.Dispose();
        }

        private async Task SendAsync(Task previous, byte[] message)
        {
            await previous.ConfigureAwait(false);
            try
            {
                await _socket.SendAsync(new ArraySegment<byte>(message), WebSocketMessageType.Binary, true, default).ConfigureAwait(false);
            }
            catch (Exception error)
            {
                _listener.OnClose(0, error);
            }
        }

        private async Task ReadAsync(Uri url)
        {
            try
            {
                await _socket.ConnectAsync(url, default);
                _listener.OnOpen();
                var buffer = new byte[16 << 10];
                using var message = new MemoryStream();
                while (true)
                {
                    var part = await _socket.ReceiveAsync(new ArraySegment<byte>(buffer), default);
                    if (part.MessageType == WebSocketMessageType.Close) break;
                    if (part.MessageType == WebSocketMessageType.Text) throw new FormatException("the node has sent a text message");
                    if (message.Length > Session.MaxUnreadBytes) throw new FormatException("the node's message is too large");
                    message.Write(buffer, 0, part.Count);
                    if (!part.EndOfMessage) continue;
                    _listener.OnMessage(message.ToArray());
                    message.SetLength(0);
                }
                _listener.OnClose((int)(_socket.CloseStatus ?? 0));
            }
            catch (Exception error)
            {
                _listener.OnClose(0, error);
            }
        }
    }
}
