using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using System.Text;
using Qingjian.Tests.Fixtures;
using Xunit;
using Xunit.Sdk;
using Xunit.v3;

[assembly: TestMethodOrderer<StableOrder>]

namespace Qingjian.Tests.Fixtures;

/// <summary>Runs the tests of a class, which share a host, in an order that is shuffled but the same in every checkout, so that a failure can be repeated.
/// The runner's own order depends on the path of the assembly. <c>QINGJIAN_REVERSE=1</c> turns it round, which shows a test that relies on another.</summary>
public sealed class StableOrder : ITestMethodOrderer
{
    private static readonly string? Project = typeof(StableOrder).Assembly.GetName().Name;
    private static readonly bool Reverse = Environment.GetEnvironmentVariable("QINGJIAN_REVERSE") == "1";

    public IReadOnlyCollection<TMethod?> OrderTestMethods<TMethod>(IReadOnlyCollection<TMethod?> testMethods)
        where TMethod : ITestMethod
    {
        var shuffled = testMethods.OrderBy(method => HashName(method!), StringComparer.Ordinal);
        return [.. Reverse ? shuffled.Reverse() : shuffled];
    }

    [SuppressMessage("Security", "CA5350", Justification = "The hash only shuffles.")]
    private static string HashName(ITestMethod method) =>
        Convert.ToHexString(SHA1.HashData(Encoding.UTF8.GetBytes($"{Project}\0{method.TestClass.TestClassName}\0{method.MethodName}\0")));
}
