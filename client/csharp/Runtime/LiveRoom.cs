using System;
using System.Collections.Generic;
using System.Linq;
using System.Threading;
using System.Threading.Tasks;

namespace Quorate
{
    /// <summary>The attributes, counters and new messages of a room or a group. While it is open, the user is a viewer.</summary>
    public sealed class LiveRoom : IDisposable
    {
        private readonly Link _link;
        private readonly string _id;
        private readonly Func<ulong, CancellationToken, Task<Subscription>> _subscribe;
        private Action<Message>? _onMessage;
        private Lifetime _life = new();
        private ulong _offset;

        internal LiveRoom(Link link, string id, Action<Message>? onMessage, Func<ulong, CancellationToken, Task<Subscription>> subscribe) =>
            (_link, _id, _onMessage, _subscribe) = (link, id, onMessage, subscribe);

        /// <summary>Reports that a property has changed.</summary>
        public event Action? Changed;

        /// <summary>A snapshot of the attributes, by key.</summary>
        public IReadOnlyDictionary<string, RoomAttribute> Attributes { get; private set; } = new Dictionary<string, RoomAttribute>();

        /// <summary>A snapshot of the counters, by key. They change at most once a second.</summary>
        public IReadOnlyDictionary<string, long> Counters { get; private set; } = new Dictionary<string, long>();

        /// <summary>Why it is no longer kept current, as when the user has lost access, or null.</summary>
        public QuorateException? Error => _life.Error;

        /// <summary>Stops following the room. No handler starts after this, so its game object may be destroyed.</summary>
        public void Dispose()
        {
            (Changed, _onMessage) = (null, null);
            _link.Loop.Post(() => _life.End(QuorateException.Closed()));
        }

        internal async Task<LiveRoom> OpenAsync(CancellationToken cancel)
        {
            await LoadAsync(cancel);
            var log = await _subscribe(_offset, cancel);
            _life = new(_link.Life);
            _life.Token.Register(Publish);
            _link.Loop.Spawn("follow a room", () => FollowAsync(log), _life.Token);
            return this;
        }

        private void Publish() => _link.Loop.Emit(() => Changed?.Invoke());

        private async Task LoadAsync(CancellationToken cancel)
        {
            var state = await _link.CallAsync(new GetRoom { Conversation = _id }, cancel);
            (_offset, Counters) = (state.Offset, state.Counters);
            SetAttributes(state.Attributes);
        }

        private void SetAttributes(IEnumerable<RoomAttribute> changes)
        {
            Attributes = changes.GroupBy(one => one.Key, (_, all) => all.Last()).Where(one => !one.Removed).ToDictionary(one => one.Key);
            Publish();
        }

        private async Task FollowAsync(Subscription log)
        {
            _life.Token.Register(() => log.Life.End(_life.Error!));
            for (var round = 0; Error == null; round++)
            {
                try
                {
                    if (round > 0)
                    {
                        await _link.Loop.DelayAsync(_link.Loop.Backoff(round), _life.Token);
                        await LoadAsync(_life.Token);
                        log = await _subscribe(_offset, _life.Token);
                    }
                    while (true) await ApplyAsync(await log.TakeAsync(_life.Token));
                }
                catch (QuorateException error)
                {
                    if (error.Code != ErrorCode.StartOver) _life.End(error);
                }
            }
        }

        private async Task ApplyAsync(LogEntry entry)
        {
            if (entry.Message != null) _link.Loop.Emit(() => _onMessage?.Invoke(entry.Message));
            if (entry.Offset <= _offset) return;
            if (entry.CountersChanged != null)
            {
                Counters = entry.CountersChanged.Values;
                Publish();
            }
            else if (entry.AttributesChanged?.Changes is { } changes)
            {
                if (changes.Count > 0) SetAttributes(Attributes.Values.Concat(changes));
                else await LoadAsync(_life.Token); // a user was erased
            }
        }
    }
}
