using Qingjian.Evidence.Notes;
using Qingjian.Platform.Files.EvidenceLog;
using Qingjian.Platform.Files.EvidenceLog.Suites;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.EvidenceLog;

public sealed class LogKeyTests : IDisposable
{
    private const string Origin = "env.example.test/evidence";
    private static readonly DateTimeOffset Noon = new(2026, 12, 1, 12, 0, 0, TimeSpan.FromHours(8));
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("qingjian-keys-");

    private LogKeys Keys => new(new FolderShelf(folder.FullName));

    [Fact]
    public void The_tree_in_SM3_is_checked_by_SM2_alone_also_after_a_restart_and_a_change_of_key()
    {
        var first = Sm2Keys(Noon).ShouldHaveSingleItem();
        Checks(first, Noon).ShouldBe(NoteRefusal.None);
        Keys.BuildTrees(Origin, sm3: true, Noon)[0].Known.OfType<Sm2Verifier>().ShouldBeEmpty();

        Keys.CreateNextKey(Origin, Noon);
        var second = Sm2Keys(Noon)[1];
        (Checks(first, Noon), Checks(second, Noon)).ShouldBe((NoteRefusal.None, NoteRefusal.None));
        (Checks(first, Noon.AddDays(2)), Checks(second, Noon.AddDays(2))).ShouldBe((NoteRefusal.NoKnownKey, NoteRefusal.None));
    }

    private List<Sm2Verifier> Sm2Keys(DateTimeOffset now) => [.. Keys.BuildTrees(Origin, sm3: true, now)[1].Known.OfType<Sm2Verifier>()];

    private NoteRefusal Checks(Sm2Verifier key, DateTimeOffset now)
    {
        var tree = Keys.BuildTrees(Origin, sm3: true, now)[1];
        return Checkpoint.Open(new Checkpoint(tree.Origin, 1, tree.Hash.Leaf("entry"u8)).Sign(tree.Signers), [key], out _, tree.Origin);
    }

    public void Dispose() => folder.Delete(recursive: true);
}
