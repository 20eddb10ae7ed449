using System;
using System.Collections.Generic;
using System.Linq;
using System.Threading;
using System.Threading.Tasks;

namespace Quorate
{
    /// <summary>
    /// Follows a conversation's log, or the user's own. It delivers each entry once, in order and without gaps, to one reader.
    /// Pushes are only hints: what they skip, or what does not fit into the queue, is read when the reader gets there.
    /// </summary>
    public sealed class Subscription : IDisposable
    {
        private const int MaxQueued = 512, PageEntries = 256;

        /// <summary>How long it waits for the push of entries that it knows to exist, before it reads them.</summary>
        private const int PushTimeoutMillis = 1000;

        private readonly Link _link;
        private readonly LogRef _log;
        private readonly Condition _changed;
        private readonly Queue<LogEntry> _queue = new();
        private ulong? _joined; // everything up to here is queued or delivered; null: the end, which the node will name
        private ulong? _stop; // nothing past it is for this user
        private ulong _mustRead, _last;
        private bool _isServed, _isReading;

        internal Subscription(Link link, string log, ulong? after)
        {
            (_link, _log, _joined, Position) = (link, new() { Conversation = log }, after, after ?? 0);
            (_changed, Life) = (new(link.Loop), new(link.Life));
            Life.Token.Register(_changed.Notify);
        }

        /// <summary>The offset of the last delivered entry. Subscribe after it to continue there.</summary>
        public ulong Position { get; private set; }

        internal Lifetime Life { get; }

        private string LaneKey => "subscription " + _log.Conversation;

        /// <summary>
        /// Waits for the next entry. Cancelling the wait loses none. After the last entry, it fails with
        /// NotMember if the user may see no more, StartOver if the position is no longer kept, or the client's error.
        /// </summary>
        public Task<LogEntry> NextAsync(CancellationToken cancel = default) => _link.Loop.Run(() => TakeAsync(cancel));

        /// <summary>Ends the subscription, and discards its unread entries.</summary>
        public void Dispose() => _link.Loop.Post(() =>
        {
            _queue.Clear();
            Life.End(QuorateException.Closed());
        });

        internal Task OpenAsync(CancellationToken cancel)
        {
            _link.InEachSession(Life, SubscribeAsync);
            Life.Token.Register(() =>
            {
                if (_isServed || Life.Error!.Code == ErrorCode.Closed) _link.Stop(new Unsubscribe { Logs = { _log } }, LaneKey);
            });
            return Life.OpenAsync(_changed, () => _isServed, cancel);
        }

        internal async Task<LogEntry> TakeAsync(CancellationToken cancel)
        {
            cancel.ThrowIfCancellationRequested();
            while (_queue.Count == 0)
            {
                if (_joined >= _stop) Life.End(Removed());
                if (Life.Error is { } error) throw error.IsAccessLost && error != _link.Life.Error ? Removed() : error;
                if (_joined < _mustRead && !_isReading) _link.Loop.Spawn("read a log", FillGapAsync, Life.Token);
                if (!await _changed.WaitAsync(_joined < _last ? PushTimeoutMillis : null, cancel)) _mustRead = Math.Max(_mustRead, _last);
            }
            if (_link.Loop.IsFinished) throw QuorateException.Closed();
            Position = _queue.Peek().Offset;
            return _queue.Dequeue();
        }

        internal void Push(LogBatch batch)
        {
            if (Life.Error != null) return;
            _last = Math.Max(_last, Math.Max(batch.Upto, batch.Last));
            if (batch.Ended) (_stop, _last, _mustRead) = (batch.Upto, batch.Upto, Math.Min(_mustRead, batch.Upto));
            if (batch.After <= _joined && !batch.Behind && _queue.Count < MaxQueued)
            {
                foreach (var entry in batch.Entries.Where(entry => entry.Offset > _joined && entry.Offset <= batch.Upto)) _queue.Enqueue(entry);
                _joined = Math.Max(_joined.Value, batch.Upto);
            }
            else
            {
                _mustRead = Math.Max(_mustRead, batch.Upto);
            }
            _changed.Notify();
        }

        private static QuorateException Removed() => new(ErrorCode.NotMember, "the user may not see more of the log");

        private async Task SubscribeAsync(Session session)
        {
            for (var round = 1; Life.Error == null && _stop == null; round++)
            {
                var request = new Subscribe { Positions = { new() { Log = _log, After = _joined ?? 0, FromEnd = _joined == null } } };
                var outcome = (await _link.CallBoundAsync(request, LaneKey)).Logs.FirstOrDefault();
                if (outcome is { Error: null })
                {
                    if (_joined == null) _joined = Position = outcome.After;
                    if (_stop == null) (_mustRead, _last) = (Math.Max(_mustRead, outcome.After), Math.Max(_last, outcome.Last));
                    _isServed = true;
                    _changed.Notify();
                    return;
                }
                var error = new QuorateException(outcome?.Error ?? new() { Text = "the response does not name the log" });
                if (!error.IsTemporary) throw error;
                await _link.Loop.DelayAsync(error.RetryMillis + _link.Loop.Backoff(round), session.Life.Token);
            }
            _isServed = true; // a push has ended the log already
            _changed.Notify();
        }

        private async Task FillGapAsync()
        {
            _isReading = true;
            var from = _joined ?? 0;
            for (var round = 0; _joined == from && from < _mustRead; round++)
            {
                // The node that responded may know less than the one that pushed.
                if (round > 0) await _link.Loop.DelayAsync(_link.Loop.Backoff(round), Life.Token);
                try
                {
                    Push(await _link.CallAsync(new ReadLog { Log = _log, After = from, Limit = PageEntries, AtLeastOffset = _mustRead }, Life.Token));
                }
                catch (QuorateException error)
                {
                    if (error.Code != ErrorCode.Limit) Life.End(error); // too many requests say nothing about the log
                }
            }
            _isReading = false;
            _changed.Notify();
        }
    }
}
