using System;
using System.Collections.Generic;
using System.Linq;
using System.Threading;
using System.Threading.Tasks;

namespace Quorate
{
    /// <summary>The user's chats, in order and current. After a reconnect, it receives only what has changed.</summary>
    public sealed class ChatList : IDisposable
    {
        private const int MaxPeers = 1000, FieldBytes = 5;

        private readonly Link _link;
        private readonly Condition _changed;
        private readonly uint _pageSize;
        private readonly ArchiveFilter _archive;
        private Dictionary<string, Chat?>? _known; // since the last reset; null marks a chat that an older page must not bring back
        private Chat? _lastLoaded;
        private string _cursor = "", _next = "";

        internal ChatList(Link link, uint pageSize, ArchiveFilter archive) =>
            (_link, _pageSize, _archive, _changed, Life) = (link, pageSize, archive, new(link.Loop), new(link.Life));

        /// <summary>Reports that a property has changed.</summary>
        public event Action? Changed;

        /// <summary>Reports that the list could not resume, and is back at its first page.</summary>
        public event Action? Reset;

        /// <summary>A snapshot of the top of the list: pinned chats first, and then the most recently active.</summary>
        public IReadOnlyList<Chat> Chats { get; private set; } = Array.Empty<Chat>();

        /// <summary>The unread counts of all chats, including those that are not loaded.</summary>
        public Totals Totals { get; private set; } = new();

        /// <summary>Whether <see cref="LoadMoreAsync"/> has anything to load.</summary>
        public bool HasMore => _next.Length > 0;

        /// <summary>False while the client has no node.</summary>
        public bool IsCurrent { get; private set; }

        /// <summary>Why the list is no longer kept current, or null.</summary>
        public QuorateException? Error => Life.Error;

        internal Lifetime Life { get; }

        /// <summary>Adds the next page.</summary>
        public Task LoadMoreAsync(CancellationToken cancel = default) => _link.Loop.Run(async () =>
        {
            Life.ThrowIfEnded();
            var (known, after) = (_known!, _next);
            if (!HasMore) return;
            var page = await _link.CallAsync(new ListChats { After = after, Limit = _pageSize, Archive = _archive }, cancel);
            if (known != _known || after != _next) return;
            // Events are newer than pages.
            foreach (var chat in page.Chats.Where(chat => !known.ContainsKey(chat.Conversation))) known[chat.Conversation] = chat;
            (_next, _lastLoaded) = (page.Next, page.Chats.LastOrDefault() ?? _lastLoaded);
            Publish(IsCurrent);
        });

        /// <summary>Stops following the chats. No handler starts after this, so its game object may be destroyed.</summary>
        public void Dispose()
        {
            (Changed, Reset) = (null, null);
            _link.Loop.Post(() => Life.End(QuorateException.Closed()));
        }

        internal Task OpenAsync(CancellationToken cancel)
        {
            _link.InEachSession(Life, _ => _link.CallBoundAsync(NextWatch()));
            Life.Token.Register(() =>
            {
                _link.Stop(new WatchChats { Stop = true });
                Publish(false);
            });
            return Life.OpenAsync(_changed, () => _known != null, cancel);
        }

        internal void Push(ChatsChanged change)
        {
            if (Error != null) return;
            if (change.Reset)
            {
                (_known, _next, _lastLoaded) = (new(), change.Next, change.Chats.LastOrDefault());
                _link.Loop.Emit(() => Reset?.Invoke());
            }
            if (_known == null) return; // the event belongs to an earlier watch
            foreach (var chat in change.Chats) _known[chat.Conversation] = chat;
            foreach (var id in change.Gone) _known[id] = null;
            (_cursor, Totals) = (change.Cursor, change.Totals ?? Totals);
            Publish(true);
        }

        internal void Publish(bool isCurrent)
        {
            // A chat beyond the loaded pages waits for those before it.
            var chats = Known().Where(chat => !HasMore || _lastLoaded == null || Compare(chat, _lastLoaded) <= 0).ToList();
            chats.Sort(Compare);
            (Chats, IsCurrent) = (chats, isCurrent);
            _changed.Notify();
            _link.Loop.Emit(() => Changed?.Invoke());
        }

        private static int Compare(Chat a, Chat b)
        {
            var order = (b.Pinned, b.ActiveMillis).CompareTo((a.Pinned, a.ActiveMillis));
            return order != 0 ? order : string.CompareOrdinal(b.Conversation, a.Conversation);
        }

        private IEnumerable<Chat> Known() => _known?.Values.OfType<Chat>() ?? Array.Empty<Chat>();

        private WatchChats NextWatch()
        {
            var watch = new WatchChats { Limit = _pageSize, Archive = _archive, Resume = _cursor };
            foreach (var chat in Known().Where(chat => chat.Peer.Length > 0)) watch.Peers[chat.Peer] = chat.PeerVersion;
            var resumes = _cursor.Length > 0 && watch.Peers.Count <= MaxPeers && Codec.Encode(watch.Visit).Length + FieldBytes <= PendingCall.MaxBytes;
            return resumes ? watch : new WatchChats { Limit = _pageSize, Archive = _archive };
        }
    }
}
