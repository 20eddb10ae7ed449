using System;
using System.Threading.Tasks;

namespace Quorate
{
    /// <summary>One request from its start to its response, over as many sessions as that takes.</summary>
    internal sealed class PendingCall
    {
        /// <summary>The most that a node takes in one frame, less a request's id, number and age.</summary>
        public const int MaxBytes = 16 * 1024 - 34;

        /// <summary>Copies the request, so that the app may reuse its object and every retry is the same.</summary>
        public PendingCall(Operation operation)
        {
            Request.Op[operation.Rules.Field] = operation;
            byte[] bytes;
            try
            {
                bytes = Codec.Encode(Request.Visit);
            }
            catch (FormatException error)
            {
                throw new QuorateException(ErrorCode.Invalid, $"encode {operation.Rules.Name}: {error.Message}");
            }
            if (bytes.Length > MaxBytes) throw new QuorateException(ErrorCode.Limit, $"the request has {bytes.Length} bytes, want at most {MaxBytes}");
            Request = new Codec(bytes).ReadInto(new Request());
            if (Operation is CreateConversation { Id: "", Unique: false } create)
            {
                // The id is chosen here, so that a retry creates no second conversation.
                create.Id = $"{DateTimeOffset.UtcNow.ToUnixTimeSeconds():x8}0000{Guid.NewGuid().ToString("N").Substring(20)}";
            }
            var rules = Operation.Rules;
            CountingLog = rules.Order switch
            {
                "user" => "",
                "conversation" when !IsOnce && rules.Conversation.Length > 0 => rules.Conversation,
                _ => null,
            };
            LaneKey = CountingLog != null ? "log " + CountingLog : rules.Order is "free" or "conversation" ? null : rules.Order;
        }

        public Request Request { get; } = new();
        public Operation Operation => (Operation)Request.Op.Value!;
        public TaskCompletionSource<Response> Result { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        /// <summary>The log that numbers it: a conversation's, or "" for the user's. Null: it has no number.</summary>
        public string? CountingLog { get; }

        /// <summary>Calls with the same key keep their order.</summary>
        public string? LaneKey { get; set; }
        public Lane Lane { get; set; } = new();

        /// <summary>A transient message must not be sent twice.</summary>
        public bool IsOnce => Operation is SendMessage { Transient: true };

        /// <summary>It is about the current session: it goes before the app's calls in its lane, and fails with the session.</summary>
        public bool IsBound { get; set; }

        /// <summary>Selects temporary refusals that fail the call, without a retry.</summary>
        public Func<QuorateException, bool>? GivesUp { get; set; }
        public bool IsInFlight { get; set; }

        /// <summary>It was written alone, while its lane held the others back.</summary>
        public bool IsProbe { get; set; }
        public bool IsUnheard { get; set; }

        /// <summary>By the monotonic clock, and by the cluster's, which also runs while a device sleeps.</summary>
        public (long Local, long Server)? FirstWritten { get; set; }
    }
}
