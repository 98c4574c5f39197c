namespace Qingjian.Matters.Assistance;

/// <summary>核对并接收: every file is read again and must have the digest with which it was handed over.</summary>
internal sealed class ReceiveExhibits(FileStore files) : EntityAction<AssistRequest, EmptyRequest>
{
    public override Task<Refusal?> Guard(AssistRequest entity, UnitOfWork work) => Task.FromResult(entity.CheckIsAsker(work.Caller));

    public override async Task<Refusal?> Execute(AssistRequest entity, EmptyRequest request, UnitOfWork work)
    {
        List<Exhibit> exhibits = [.. entity.Custodies.SelectMany(custody => custody.Exhibits)];
        foreach (var exhibit in exhibits)
            if (!await files.IsIntact(exhibit.Sha256, work.Cancellation))
                return Refusal.Of("exhibit-changed", $"“{exhibit.Name}”与交回时的校验码不符，或已经丢失。请系统管理员从备份恢复后再接收。");
        work.AddHistory($"接收证据{exhibits.Count}件，指纹与交回时一致").AddEvidenceDetail(exhibits);
        return null;
    }
}
