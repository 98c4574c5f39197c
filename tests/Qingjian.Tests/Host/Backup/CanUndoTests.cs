using Qingjian.Host.Backup;
using Qingjian.Platform.Core.Storage;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host.Backup;

public sealed class CanUndoTests
{
    private static readonly DateTimeOffset Monday = new(2026, 12, 21, 9, 0, 0, TimeSpan.FromHours(8)),
        Tuesday = Monday.AddDays(1);
    private static readonly ProgramVersions.Line One = new(Monday, "1.0"),
        Two = new(Tuesday, "2.0");
    private static readonly string[] Pass = ["matters/0140-pass"];

    [Fact]
    public void After_an_upgrade_it_depends_on_whether_the_data_were_changed()
    {
        Says(true, "可以直接装回 1.0", "2.0", [One, Two], new([], [], [Monday]));
        Says(false, "1.0 打不开", "2.0", [One, Two], new([], [], [Monday, Tuesday]));
        Says(true, "可以直接装回 原来的版本", "2.0", [Two], new([], [], [Monday]));
    }

    [Fact]
    public void Before_the_first_start_of_a_new_version_it_depends_on_what_that_start_will_change()
    {
        Says(true, "随时可以装回 1.0", "2.0", [One], new([], [], [Monday]));
        Says(false, "会改变数据格式（matters/0140-pass）", "2.0", [One], new(Pass, [], [Monday]));
    }

    [Fact]
    public void An_upgrade_that_was_killed_is_to_be_finished() => Says(false, "还有 1 处没有做完", "2.0", [One, Two], new(Pass, [], [Monday, Tuesday]));

    [Fact]
    public void What_another_machine_migrated_before_this_one_started_counts()
    {
        ProgramVersions.Line[] versions = [One with { Migrations = 1 }, new(Tuesday.AddHours(1), "2.0")];
        Says(false, "1.0 打不开", "2.0", versions, new([], [], [Monday, Tuesday]));
        Says(true, "可以直接装回 1.0", "2.0", versions, new([], [], [Monday]));
    }

    [Fact]
    public void The_old_version_itself_says_that_it_cannot_open_newer_data() => Says(false, "1.0 打不开", "1.0", [One, Two], new([], Pass, [Monday]));

    [Fact]
    public void Where_nothing_was_upgraded_there_is_nothing_to_undo()
    {
        Says(true, "没有可以撤销的升级", "1.0", [One], new([], [], [Monday]));
        Says(true, "没有可以撤销的升级", "1.0", [], new(Pass, [], []));
    }

    [Fact]
    public void A_machine_that_joined_a_cluster_after_the_migration_promises_no_way_back() =>
        Says(false, "无法判断", Two.Version, [Two], new([], [], [Monday]), shared: true);

    private static void Says(bool can, string words, string program, ProgramVersions.Line[] versions, MigrationState state, bool shared = false)
    {
        var (answer, sentence) = CanUndo.Judge(program, versions, state, shared);
        answer.ShouldBe(can, sentence);
        sentence.ShouldContain(words);
    }
}
