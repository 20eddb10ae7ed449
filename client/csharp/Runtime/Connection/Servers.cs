using System;
using System.Collections.Generic;
using System.Linq;
using System.Text.RegularExpressions;

namespace Quorate
{
    /// <summary>The WebSocket URLs that the client can connect to.</summary>
    internal sealed class Servers
    {
        private readonly List<Uri> _preferred;

        public Servers(IEnumerable<string> servers) => _preferred = servers.Select(text => Parse(text) ??
            throw new QuorateException(ErrorCode.Invalid, $"server \"{text}\": want ws://, wss://, http:// or https:// and a host")).ToList();

        /// <summary>Where a node serves HTTP, without the parts of its URL that may hold credentials.</summary>
        public static string HttpBase(Uri server) =>
            (server.Scheme == "wss" ? "https://" : "http://") + server.Authority + Regex.Replace(server.AbsolutePath, "(/ws)?/?$", "");

        /// <summary>The servers to try. Learned ones are shuffled, so that the clients of a dead node spread over the others.</summary>
        public List<Uri> After(Session? last)
        {
            if (last == null) return _preferred;
            var learned = last.Nodes.OrderBy(_ => Guid.NewGuid()).Select(node => Reach(last.Server, node));
            return new[] { Reach(last.Server, last.Recommended) }.Concat(_preferred).Concat(learned)
                .OfType<Uri>().Distinct().OrderBy(server => server == last.Server).ToList();
        }

        /// <summary>A client that came over TLS never continues without it.</summary>
        private static Uri? Reach(Uri from, NodeInfo? node)
        {
            var url = Parse(node?.Http);
            if (url == null || from.Scheme == "wss" && url.Scheme != "wss") return null;
            return url.AbsolutePath == "/" ? new UriBuilder(url) { Path = from.AbsolutePath }.Uri : url;
        }

        private static Uri? Parse(string? text) =>
            Uri.TryCreate(Regex.Replace(text?.Trim() ?? "", "(?i)^http", "ws"), UriKind.Absolute, out var url) &&
            url.Scheme is "ws" or "wss" && url.Host.Length > 0 ? url : null;
    }
}
