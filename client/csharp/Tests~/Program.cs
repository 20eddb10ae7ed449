// With "driver", this is the driver for e2e/clients. With the path of the generator's vectors, it runs
// each public method of the classes named *Tests. One program for both saves a build, and needs no package.
using System.Reflection;
using Quorate.Tests;

if (args is ["driver"]) return Driver.Run();
CodecTests.Vectors = [.. File.ReadLines(args[0]).Select(line => line.Split('\t'))];
var (passed, failed) = (0, 0);
var classes = typeof(Driver).Assembly.GetTypes().Where(type => type.Name.EndsWith("Tests", StringComparison.Ordinal));
foreach (var test in classes.SelectMany(type => type.GetMethods(BindingFlags.Public | BindingFlags.Static)))
{
    try
    {
        test.Invoke(null, null);
        passed++;
    }
    catch (TargetInvocationException error)
    {
        Console.WriteLine($"--- FAIL: {test.Name}: {error.InnerException}");
        failed++;
    }
}
Console.WriteLine($"{passed} passed, {failed} failed, with {CodecTests.Vectors.Length} vectors");
return failed == 0 && passed > 0 ? 0 : 1;
