using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Runtime.Versioning;
using Qingjian.SystemTests.Running;
using Shouldly;
using Xunit;

namespace Qingjian.SystemTests;

/// <summary><c>./run</c> says before it does anything when a tool is missing or too old, when a port is taken, or when its options do not go
/// together.</summary>
[UnsupportedOSPlatform("windows")]
[Trait("run", "full")]
public sealed class OldToolsTests : IDisposable
{
    private readonly string tools = Directory.CreateTempSubdirectory("qingjian-tools-").FullName;

    [Theory]
    [InlineData("echo 10.0.100", "echo v26.0.0", "需要 .NET 11 SDK，现在是 10.0.100")]
    // With global.json beside it an old dotnet only complains; away from it, it names itself.
    [InlineData(
        "[ $PWD = / ] && echo 10.0.100 || { echo 'A compatible .NET SDK was not found.' >&2; exit 145; }",
        "echo v26.0.0",
        "需要 .NET 11 SDK，现在是 10.0.100"
    )]
    [InlineData(null, "echo v26.0.0", "没有找到 dotnet")]
    [InlineData("echo 11.0.100", "echo v24.11.0", "需要 Node.js 26 以上，现在是 v24.11.0")]
    [InlineData("echo 11.0.100", "echo v25.9.0", "需要 Node.js 26 以上，现在是 v25.9.0")]
    [InlineData("echo 11.0.100", null, "没有找到 node")]
    [InlineData("echo 11.0.100", "echo v26.0.0", "没有找到 npm")]
    public Task An_old_or_missing_tool_is_named_with_what_is_needed(string? dotnet, string? node, string said) => Refused(dotnet, node, said, "--build-only");

    [Fact]
    public Task The_packages_that_a_cluster_needs_are_named_before_the_build()
    {
        Put("npm", "");
        return Refused("echo 11.0.100", "echo v26.0.0", "A cluster needs: apt-get install", "--cluster");
    }

    [Fact]
    public async Task A_port_that_is_taken_is_named_before_the_build()
    {
        using var other = new TcpListener(IPAddress.Loopback, 0);
        other.Start();
        var port = ((IPEndPoint)other.LocalEndpoint).Port;
        Put("npm", "");
        await Refused("echo 11.0.100", "echo v26.0.0", $"端口 {port} 已被占用", "--port", $"{port}");
    }

    private async Task Refused(string? dotnet, string? node, string said, params string[] options)
    {
        // Only these programs are on the PATH: a real dotnet or node of the machine is not seen.
        foreach (var program in new[] { "bash", "dirname", "realpath" })
            File.CreateSymbolicLink(Path.Combine(tools, program), $"/usr/bin/{program}");
        Put("dotnet", dotnet);
        Put("node", node);
        var start = new ProcessStartInfo("/bin/bash", [Path.Combine(Checkout.Root, "run"), .. options])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { ["PATH"] = tools },
        };
        var run = await Process.RunAndCaptureTextAsync(start);
        run.ExitStatus.ExitCode.ShouldBe(2, run.StandardError);
        run.StandardError.Trim().Split('\n').ShouldHaveSingleItem().ShouldContain(said);
        run.StandardOutput.ShouldBeEmpty();
    }

    [Fact]
    public async Task A_fresh_start_in_a_named_folder_is_refused_and_deletes_nothing()
    {
        // A copy of the script, so that a fault cannot take the data of this checkout.
        Directory.CreateDirectory(Path.Combine(tools, "scripts"));
        foreach (var file in new[] { "run", "scripts/setup.sh" })
            File.Copy(Path.Combine(Checkout.Root, file), Path.Combine(tools, file));
        var usual = Directory.CreateDirectory(Path.Combine(tools, ".run", "data")).FullName;
        var run = await Process.RunAndCaptureTextAsync("/bin/bash", [Path.Combine(tools, "run"), "--fresh", "--data", "other"]);
        run.StandardError.ShouldContain("Delete other yourself");
        run.ExitStatus.ExitCode.ShouldBe(2);
        Directory.Exists(usual).ShouldBeTrue();
    }

    private void Put(string name, string? body)
    {
        if (body is null)
            return;
        var path = Path.Combine(tools, name);
        File.WriteAllText(path, $"#!/bin/sh\n{body}\n");
        File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
    }

    public void Dispose() => Directory.Delete(tools, true);
}
