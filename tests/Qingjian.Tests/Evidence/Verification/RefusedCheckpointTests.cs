using Qingjian.Evidence.Verification;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Evidence.Verification;

public sealed class RefusedCheckpointTests : IDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory().FullName;

    public void Dispose() => Directory.Delete(folder, recursive: true);

    [Fact]
    public void Each_refused_checkpoint_is_reported_under_the_name_of_its_own_file()
    {
        Directory.CreateDirectory(Path.Combine(folder, "tiles", "sha256"));
        foreach (var name in new[] { "entries.jsonl", "entries.idx", "keys", "checkpoint" })
            File.WriteAllText(Path.Combine(folder, name), "");
        var report = new VerificationReport();

        LogVerification.Run(folder, [], "no checkpoint"u8.ToArray(), "kept.txt", [], report);

        report.Faults.Where(fault => fault.Code == FaultCode.CheckpointRefused).Select(fault => fault.File).ShouldBe(["checkpoint", "kept.txt"]);
    }
}
