using System.Collections.Generic;
using System.Linq;
using System.Threading.Tasks;

namespace Quorate
{
    /// <summary>Gathers delivery receipts, and sends them together. A refused one is not retried: the next message makes up for it.</summary>
    internal sealed class Deliveries
    {
        private const int MaxPerRequest = 100, MaxUnkept = 16384;

        private readonly Link _link;
        private readonly Dictionary<string, ulong> _pending = new();
        private readonly HashSet<string> _unkept = new(); // the conversations that keep no receipts
        private bool _isSending;

        public Deliveries(Link link) => _link = link;

        public void Note(Message message)
        {
            var (id, welcome) = (message.Conversation, _link.Latest!.Welcome);
            _pending.TryGetValue(id, out var noted);
            if (welcome.ReceiptDelayMillis == 0 || id.Length == 0 || message.From == welcome.User || message.Seq <= noted || _unkept.Contains(id)) return;
            _pending[id] = message.Seq;
            if (!_isSending) _link.Loop.Spawn("send delivery receipts", () => SendAsync(welcome.ReceiptDelayMillis), _link.Life.Token);
        }

        /// <summary>What was read was delivered, and needs no receipt.</summary>
        public void NoteRead(string id, ulong seq)
        {
            if (_pending.TryGetValue(id, out var noted) && noted <= seq) _pending.Remove(id);
        }

        private async Task SendAsync(long delayMillis)
        {
            _isSending = true;
            await _link.Loop.DelayAsync(delayMillis, _link.Life.Token);
            _isSending = false;
            var all = _pending.ToList();
            _pending.Clear();
            if (_unkept.Count > MaxUnkept) _unkept.Clear();
            for (var at = 0; at < all.Count; at += MaxPerRequest)
            {
                var request = new MarkDelivered { Seqs = all.Skip(at).Take(MaxPerRequest).ToDictionary(one => one.Key, one => one.Value) };
                try
                {
                    var done = await _link.CallAsync<Done>(new PendingCall(request) { GivesUp = _ => true }, default);
                    _unkept.UnionWith(done.Skipped.Select(skipped => skipped.Subject));
                }
                catch (QuorateException error)
                {
                    _link.Loop.Log(LogSeverity.Debug, "delivery receipts are dropped: " + error.Summary);
                }
            }
        }
    }
}
