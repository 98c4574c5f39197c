using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Lists;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Workflows;

/// <summary>The declaration of a list says all that list and export show.</summary>
public sealed class ListDefinitionTests
{
    private enum PassState
    {
        [Label("在用")]
        Issued,
    }

    private sealed class Pass : IStateful<PassState>
    {
        public string Id { get; init; } = "1";
        public string Division { get; init; } = "611002";
        public string Visitor { get; init; } = "王五";
        public Money Deposit { get; init; } = new(12.5m);
        public DateTimeOffset? ReturnedAt { get; init; }
        public PassState State { get; set; }
        public long Version { get; set; }

        public InboxSummary DescribeForInbox() => new("pass", "来访", Visitor, "", State.InChinese(), "/", []);
    }

    private sealed record Row(string Id, string Visitor, PassState State, Money Deposit, DateTimeOffset? ReturnedAt);

    private sealed record Misspelled(string Id, string Guest);

    [Fact]
    public void Fields_are_taken_by_name_and_exported_in_words()
    {
        var definition = new ListDefinition<Pass, Row>("来访证", Permission.ReadClues, pass => pass.ReturnedAt)
        {
            ["visitor"] = new("来访人"),
            ["state"] = new("状态"),
            ["deposit"] = new("押金（元）"),
            ["returnedAt"] = new("交回"),
        };
        var row = definition.View.Compile()(new Pass());
        definition
            .Sheet.SelectColumns(null)
            .Select(column => (column.Title, column.Value(row)))
            .ShouldBe([("来访人", "王五"), ("状态", "在用"), ("押金（元）", 12.5m), ("交回", null)]);
        definition.Sheet.SelectColumns("state,visitor").Select(column => column.Title).ShouldBe(["状态", "来访人"]);
    }

    [Fact]
    public void A_field_that_the_thing_lacks_is_named() =>
        Should
            .Throw<ArgumentException>(() => new ListDefinition<Pass, Misspelled>("来访证", Permission.ReadClues, pass => pass.ReturnedAt).View)
            .Message.ShouldContain("Pass has no Guest");
}
