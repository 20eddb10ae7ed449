namespace Quorate.Tests;

internal static class DisposalTests
{
    public static void ARetryingAppCannotHoldDispose()
    {
        using var frames = new MainThread();
        using var f = new FakeCluster { IsDown = _ => true };
        var failures = 0;
        async Task Retry()
        {
            while (failures < 100)
            {
                try
                {
                    await f.Client.ConnectAsync();
                }
                catch (QuorateException error) when (error.Code == ErrorCode.Closed)
                {
                    failures++;
                }
            }
        }
        _ = Retry();
        f.Advance(100);
        f.Client.Dispose();
        Assert.Equal(1, failures);
        frames.RunFrame();
        Assert.Equal(2, failures);
        Assert.Equal(true, f.Client.CloseAsync().IsCompletedSuccessfully);
    }

    public static void DisposeKeepsAnEarlierReason()
    {
        using var frames = new MainThread();
        using var f = new FakeCluster { Refuse = _ => FakeCluster.Error(ErrorCode.Forbidden) };
        f.Fails(ErrorCode.Forbidden, f.Client.ConnectAsync());
        f.Client.Dispose();
        var late = f.Client.ConnectAsync();
        frames.RunFrame();
        f.Fails(ErrorCode.Forbidden, late);
    }

    public static void DisposeSaysGoodbyeAfterAnyHello()
    {
        foreach (var (isDown, holdsWelcome, goodbyes) in new[] { (false, false, 1), (false, true, 1), (true, false, 0) })
        {
            using var f = new FakeCluster { IsDown = _ => isDown, HoldsWelcome = holdsWelcome };
            _ = f.Client.ConnectAsync();
            f.Advance();
            f.Client.Dispose();
            Assert.Equal(goodbyes, f.Requests().Count(request => request.CloseSession != null));
        }
    }

    public static void ALostSessionGetsNoGoodbye()
    {
        using var f = new FakeCluster();
        _ = f.Client.ConnectAsync();
        f.Advance();
        f.Client.Reconnect();
        Assert.Equal(0, f.Requests(100).Length);
    }

    public static void DisposeOnAnotherThreadWaitsForTheGoodbye()
    {
        using var frames = new MainThread();
        using var f = new FakeCluster(options => (options.Polled, options.Will, options.DisposeWaitMillis) = (false, new(), Timeout.Infinite));
        _ = f.Client.ConnectAsync();
        while (frames.HasWork) frames.RunFrame();
        var (hasFrameBegun, hasWaited) = (false, false);
        void Quit()
        {
            f.Client.Dispose();
            hasWaited = Volatile.Read(ref hasFrameBegun);
        }
        var quitting = new Thread(Quit) { IsBackground = true };
        quitting.Start();
        SpinWait.SpinUntil(() => !quitting.IsAlive || frames.HasWork && quitting.ThreadState.HasFlag(ThreadState.WaitSleepJoin));
        Volatile.Write(ref hasFrameBegun, true);
        frames.RunFrame();
        Assert.Completes(Task.Run(quitting.Join));
        Assert.Equal(true, hasWaited);
    }

    public static void DisposeDoesNotNestInTheFailuresThatItCauses()
    {
        using var frames = new MainThread();
        using var f = new FakeCluster();
        var (depth, deepest) = (0, 0);
        void Quit(Task failed)
        {
            deepest = Math.Max(deepest, ++depth);
            f.Client.Dispose();
            depth--;
        }
        for (var i = 0; i < 10; i++) _ = f.Client.SendAsync("c", "x").ContinueWith(Quit, TaskContinuationOptions.ExecuteSynchronously);
        f.Advance();
        f.Client.Dispose();
        Assert.Equal(1, deepest);
    }
}
