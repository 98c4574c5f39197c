namespace Qingjian.Cases.Discretion.Tables;

/// <summary>A second person confirms the table after comparing it with the official text. From then on it is used to assess fines.</summary>
internal sealed class ConfirmTable(IDivisions divisions) : EntityAction<OwnTable, ConfirmTable.Request>
{
    internal sealed record Request(long Version, [FormField("对照的文件", Hint = "文件名称和出处，如省厅网站公布的文本", MaxLength = 200)] string Source)
        : IRequest;

    public override Task<bool> IsOffered(OwnTable entity, UnitOfWork work) => Task.FromResult(CanConfirm(work.Caller));

    public override Task<Refusal?> Guard(OwnTable entity, UnitOfWork work) =>
        Task.FromResult(
            !CanConfirm(work.Caller) ? Refusal.OfCaller("no-duty", "裁量表由法制审核人员或局领导确认。")
            : work.Caller.Is(entity.AmendedBy ?? entity.ImportedBy)
                ? Refusal.Of("table-own", "导入或最后更正裁量表的人不能自己确认，请由另一名法制人员或局领导核对。")
            : entity.IsUnmatched() ? Refusal.Of("table-unmatched", "尚未对应到案由，请先点击“更正适用范围”。如案由库中没有其引用的条款，请先在案由库补充。")
            : null
        );

    private static bool CanConfirm(Caller caller) => caller.May(Permission.ConfirmRules) || caller.May(Permission.DecideCases);

    public override Task<Refusal?> Execute(OwnTable entity, Request request, UnitOfWork work)
    {
        entity.Guests = NameList.Of(ListDivisionsBelow(entity.Division));
        var until = entity.LastDay is { } last ? $"，至{BeijingTime.InChinese(last)}" : "";
        work.AddHistory($"确认，自{BeijingTime.InChinese(entity.FirstDay)}起适用{until}")
            .WithReason(request.Source)
            .AttachDigest((entity.IsItem ? entity.ReadItem().Rule : entity.Read().Rule).Digest);
        return Task.FromResult<Refusal?>(null);
    }

    private IEnumerable<string> ListDivisionsBelow(string division) =>
        divisions.ListChildren(division).Where(each => each.Code.Length == 6).SelectMany(each => ListDivisionsBelow(each.Code).Prepend(each.Code));
}
