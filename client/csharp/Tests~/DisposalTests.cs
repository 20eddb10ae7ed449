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
