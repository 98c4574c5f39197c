using Qingjian.Monitoring.Ingestion.Readings;

namespace Qingjian.Monitoring.Judging.Flags;

/// <summary>登记含义: the meaning applies to all values of the logger that have the flag, including the stored ones.</summary>
internal sealed class ExplainFlag : EntityAction<DeviceFlag, ExplainFlag.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("含义", Hint = "该数采仪带此标记的数据，包括已经收到的，均按该含义重新判定")] StandardFlag? Meaning,
        [FormField("依据", MaxLength = 500, Example = "例如：厂家通讯协议说明书第12页")] string Basis
    ) : IRequest;

    public override Task<Refusal?> Execute(DeviceFlag entity, Request request, UnitOfWork work)
    {
        entity.Rejudging |= entity.Meaning != request.Meaning;
        (entity.Meaning, entity.Basis) = (request.Meaning, request.Basis.Trim());
        work.AddHistory($"标记“{entity.Flag}”登记为：{request.Meaning?.InChinese()}")
            .WithReason(entity.Basis)
            .AddEvidenceDetail(
                new
                {
                    entity.Mn,
                    entity.Flag,
                    entity.Meaning,
                }
            );
        return Task.FromResult<Refusal?>(null);
    }
}
