using System;

namespace Quorate
{
    /// <summary>A refusal, or a failure to reach the cluster. Act on its code: the message is for people.</summary>
    public sealed class QuorateException : Exception
    {
        /// <summary>Creates an exception.</summary>
        public QuorateException(ErrorCode code, string message, Exception? cause = null) : base(message, cause) => Code = code;

        /// <summary>Converts an error inside a response, such as that of a <see cref="Skipped"/>.</summary>
        public QuorateException(ErrorInfo info)
            : this(info.Code < ErrorCodes.Names.Length ? (ErrorCode)info.Code : ErrorCode.Internal, info.Text) => Info = info;

        /// <summary>What kind of refusal it is.</summary>
        public ErrorCode Code { get; }

        /// <summary>The node's error, which also says why a login has ended. It is null for a local failure.</summary>
        public ErrorInfo? Info { get; }

        /// <summary>When the request may succeed. Zero means that waiting does not help, or that it is not known.</summary>
        public TimeSpan RetryAfter => TimeSpan.FromMilliseconds(RetryMillis);

        /// <summary>Whether an earlier copy of the command was lost with its connection. That copy may still run.</summary>
        public bool Unheard { get; internal set; }

        internal long RetryMillis => Info?.RetryAfterMillis ?? 0;

        internal bool IsTemporary => Code.IsRetryable() || Code == ErrorCode.Limit && RetryMillis > 0;

        internal bool IsAccessLost => Code is ErrorCode.NotMember or ErrorCode.Forbidden or ErrorCode.NotFound or ErrorCode.Gone;

        /// <summary>A new token may help. It must not bring back a login that has ended.</summary>
        internal bool NeedsToken => Code == ErrorCode.Unauthenticated && !IsLoginEnded;

        /// <summary>No other node would accept this sign-in.</summary>
        internal bool IsFatal => IsLoginEnded || IsAccessLost || Code is ErrorCode.Invalid or ErrorCode.Unauthenticated or ErrorCode.Conflict;

        /// <summary>What logs show. The texts of a node and of a cause may quote a message or a token.</summary>
        internal string Summary => $"{ErrorCodes.Names[(int)Code]} ({Info?.Op ?? Message}) {InnerException?.GetBaseException().GetType()}".TrimEnd();

        private bool IsLoginEnded => Info?.Ended is not (null or EndReason.Unspecified or EndReason.TokenExpired);

        internal static QuorateException Closed() => new(ErrorCode.Closed, "closed by the caller");
    }
}
