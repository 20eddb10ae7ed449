namespace Quorate
{
    /// <summary>A message of the protocol. Decoding drops unknown fields, and keeps unknown enum values.</summary>
    public abstract class WireMessage
    {
        internal abstract void Visit(Codec c);
    }

    /// <summary>A request of the protocol.</summary>
    public abstract class Operation : WireMessage
    {
        internal abstract Rules Rules { get; }
    }

    /// <summary>A request whose response is a <typeparamref name="TResult"/>.</summary>
    public abstract class Operation<TResult> : Operation where TResult : WireMessage { }

    /// <summary>A request's row in the server's table of operations, and its conversation.</summary>
    internal readonly struct Rules
    {
        public readonly string Name, Order, Conversation;
        public readonly int Field;

        public Rules(string name, int field, string order, string conversation) =>
            (Name, Field, Order, Conversation) = (name, field, order, conversation);
    }

    /// <summary>Holds at most one of several fields, by number.</summary>
    internal struct Oneof
    {
        private int _field;

        public object? Value { get; private set; }

        public object? this[int field]
        {
            get => field == _field ? Value : null;
            set
            {
                if (value != null || field == _field) (_field, Value) = (field, value);
            }
        }
    }
}
