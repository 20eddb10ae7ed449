using System;
using System.Collections.Generic;

namespace Quorate
{
    /// <summary>
    /// Looks at everything that arrives, before the app does. It fills in each message's conversation, gathers delivery
    /// receipts, and remembers each log's highest offset, so that a read never goes back, whichever node responds.
    /// </summary>
    internal sealed class Arrivals
    {
        /// <summary>Past this, all are forgotten. The next read of a forgotten log is strong.</summary>
        private const int MaxLogs = 16384;

        private readonly Dictionary<string, ulong> _offsets = new();
        private readonly Deliveries _deliveries;

        public Arrivals(Link link)
        {
            _deliveries = new(link);
            link.Succeeded += NoteResponse;
            link.Pushed += events =>
            {
                events.Logs.ForEach(NoteBatch);
                events.Chats?.Chats.ForEach(NoteChat);
                events.Messages?.Messages.ForEach(message => NoteMessage(message.Conversation, message, true));
            };
        }

        public ulong OffsetOf(string log) => _offsets.TryGetValue(log, out var offset) ? offset : 0;

        private void NoteOffset(string? log, ulong? offset)
        {
            if (log == null || offset == null || offset <= OffsetOf(log)) return;
            if (_offsets.Count > MaxLogs) _offsets.Clear();
            _offsets[log] = offset.Value;
        }

        private void NoteResponse(PendingCall call, Response response)
        {
            var target = call.Operation.Rules.Conversation;
            NoteOffset(call.CountingLog, response.Done?.Offset ?? response.Sent?.Offset ?? response.Appended?.Offset);
            NoteOffset(response.Conversation?.Id, response.Conversation?.LastOffset);
            NoteOffset(target, response.Messages?.LastOffset);
            response.Messages?.Messages.ForEach(message => NoteMessage(target, message, call.Operation is History));
            response.Chats?.Chats.ForEach(NoteChat);
            response.Unreads?.Items.ForEach(unread => NoteOffset(unread.Conversation, unread.LastOffset));
            response.Subscribed?.Logs.ForEach(log => NoteOffset(log.Log?.Conversation, log.Last));
            if (response.Log != null) NoteBatch(response.Log);
        }

        private void NoteBatch(LogBatch batch)
        {
            var log = batch.Log?.Conversation ?? "";
            NoteOffset(log, Math.Max(batch.Upto, batch.Last));
            batch.Entries.ForEach(entry => NoteMessage(log, entry.What.Value as Message, entry.Message != null));
        }

        private void NoteChat(Chat chat)
        {
            NoteOffset(chat.Conversation, chat.LastOffset);
            NoteMessage(chat.Conversation, chat.Last, true);
            _deliveries.NoteRead(chat.Conversation, chat.ReadSeq);
        }

        private void NoteMessage(string log, Message? message, bool isDelivery)
        {
            if (message == null) return;
            if (message.Conversation.Length == 0) message.Conversation = log;
            if (!isDelivery) return;
            NoteOffset(message.Conversation, message.Offset);
            _deliveries.Note(message);
        }
    }
}
