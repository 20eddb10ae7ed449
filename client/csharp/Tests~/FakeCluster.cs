namespace Quorate.Tests;

/// <summary>A polled client and the nodes that it meets, on one thread and in virtual time.</summary>
internal sealed class FakeCluster : IDisposable
{
    private readonly List<Request> _requests = [];
    private readonly Queue<string> _errors = new();
    private long _now;

    public FakeCluster(Action<ClientOptions>? configure = null)
    {
        var options = new ClientOptions
        {
            Servers = { "https://a.invalid", "https://b.invalid" },
            App = "app",
            Token = _ => Task.FromResult($"secret{++Tokens}"),
            Polled = true,
            Clock = () => _now,
            Log = (severity, line) =>
            {
                Logs.Add(line);
                if (severity == LogSeverity.Error) _errors.Enqueue(line);
            },
            Socket = (url, listener) => new Socket(this, url, listener),
        };
        configure?.Invoke(options);
        Client = new(options);
        Client.Failed += Failures.Add;
    }

    public Client Client { get; }
    public Welcome Welcome { get; } = new() { User = "ann", Chats = true, MaxInFlight = 1000, SessionToken = "secret" };
    public Func<Uri, bool> IsDown { get; set; } = _ => false;
    public Func<Hello, ErrorInfo?> Refuse { get; set; } = _ => null;
    public bool IsSilent { get; set; }
    public bool HoldsWelcome { get; set; }
    public Hello Hello { get; private set; } = new();
    public int Tokens { get; private set; }
    public int OpenSockets { get; private set; }
    public List<string> Logs { get; } = [];
    public List<QuorateException> Failures { get; } = [];
    public ISocketListener Listener { get; private set; } = null!;

    public static ErrorInfo Error(ErrorCode code, uint retry = 0) => new() { Code = (uint)code, RetryAfterMillis = retry, Text = "secret" };

    public void Advance(long millis = 0)
    {
        Client.Poll();
        for (var end = _now + millis; _now < end; Client.Poll()) _now += 10;
    }

    /// <summary>Returns the requests that were written since the last call.</summary>
    public Request[] Requests(long afterMillis = 0)
    {
        Advance(afterMillis);
        Request[] all = [.. _requests];
        _requests.Clear();
        return all;
    }

    public void Send(ServerFrame frame) => Listener.OnMessage(Codec.Encode(writer => writer.WriteNested(frame.Visit)));

    public void Push(Events events) => Send(new() { Events = events });

    public Request Answer(Response response, Request? request = null)
    {
        request ??= Requests().Single();
        response.Id = request.Id;
        Send(new() { Response = response });
        Advance();
        return request;
    }

    public T Result<T>(Task<T> task)
    {
        Advance();
        Assert.Equal(true, task.IsCompleted);
        return task.Result;
    }

    public QuorateException Fails(ErrorCode code, Task task, long afterMillis = 0)
    {
        Advance(afterMillis);
        var error = task.Exception?.InnerException as QuorateException;
        Assert.Equal(code, error?.Code);
        return error!;
    }

    /// <summary>Every test checks that nothing leaks: no socket, no failure, and no token or body into the log.</summary>
    public void Dispose()
    {
        _errors.Clear();
        Client.Dispose();
        Assert.Items("", _errors); // Dispose raises no Failed
        Assert.Equal(0, OpenSockets);
        Assert.Items("", Failures);
        Assert.Items("", Logs.Where(line => line.Contains("secret")));
    }

    private sealed class Socket : ISocket
    {
        private readonly FakeCluster _cluster;

        public Socket(FakeCluster cluster, Uri url, ISocketListener listener)
        {
            (_cluster, cluster.Listener, cluster.Welcome.Node) = (cluster, listener, url.Host[..1]);
            cluster.OpenSockets++;
            if (cluster.IsDown(url)) listener.OnClose(0, new IOException("secret"));
            else listener.OnOpen();
        }

        public void Send(byte[] message)
        {
            var frame = FieldTypes.ClientFrame.Read(new Codec(message));
            _cluster.Hello = frame.Hello ?? _cluster.Hello;
            if (frame.Hello != null && !_cluster.HoldsWelcome) _cluster.Send(new() { Welcome = _cluster.Welcome, Closing = _cluster.Refuse(frame.Hello) });
            if (frame.Ping != null && !_cluster.IsSilent) _cluster.Send(new() { Pong = new() });
            if (frame.Request != null) _cluster._requests.Add(frame.Request);
        }

        public void Dispose() => _cluster.OpenSockets--;
    }
}
