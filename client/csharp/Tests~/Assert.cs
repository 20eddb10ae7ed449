namespace Quorate.Tests;

internal static class Assert
{
    public static void Equal<T>(T want, T got)
    {
        if (!Equals(want, got)) throw new InvalidOperationException($"got {got}, want {want}");
    }

    public static void Items<T>(string want, IEnumerable<T> got) => Equal(want, string.Join(" ", got));
}
