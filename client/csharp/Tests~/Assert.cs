namespace Quorate.Tests;

internal static class Assert
{
    public static void Equal<T>(T want, T got)
    {
        if (!Equals(want, got)) throw new InvalidOperationException($"got {got}, want {want}");
    }

    /// <summary>Waits for work on other threads. The limit only keeps a broken client from hanging the suite.</summary>
    public static void Completes(Task task) => Equal(true, task.Wait(TimeSpan.FromMinutes(1)));

    public static void Items<T>(string want, IEnumerable<T> got) => Equal(want, string.Join(" ", got));
}
