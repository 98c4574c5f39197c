namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>Raises a clue when an exceedance was upheld. One order raises one clue of a kind, however often the event is delivered.</summary>
[StoredName("Qingjian.Matters.Clues.RaiseClueFromExceedance", Title = "由超标督办生成线索")]
internal sealed class RaiseClueFromExceedance(MattersDb db, ISources sources, ImportedEvidence imported, EnterClue entry) : IHandle<ExceedanceUpheld>
{
    public async Task HandleEvent(ExceedanceUpheld message, CancellationToken ct)
    {
        const string kind = "order_upheld";
        if (await db.Clues.AnyAsync(c => c.OrderId == message.OrderId && c.SourceSubcode == kind, ct))
            return;
        var baseClue = await RaisedClues.BuildBaseClue(sources, message.EnterpriseId, message.OutletId, message.Division, ct);
        await entry.Register(
            await imported.AttachFiles(
                baseClue with
                {
                    SourceSubcode = kind,
                    FoundAt = db.Now,
                    OrderId = message.OrderId,
                    OrderNumber = message.OrderNumber,
                    VerdictIds = message.VerdictIds,
                    Content = message.Summary,
                    FactorCode = message.FactorCode,
                    FactFrom = message.From,
                    FactTo = message.To,
                    FactValue = message.Value,
                    FactLimit = message.Limit,
                },
                ct
            ),
            ct
        );
    }
}

/// <summary>Raises a clue when an order stayed unanswered beyond its last level.</summary>
[StoredName("Qingjian.Matters.Clues.RaiseClueFromUnanswered", Title = "由逾期未反馈生成线索")]
internal sealed class RaiseClueFromUnanswered(MattersDb db, ISources sources, ImportedEvidence imported, EnterClue entry) : IHandle<OrderUnanswered>
{
    public async Task HandleEvent(OrderUnanswered message, CancellationToken ct)
    {
        const string kind = "order_unanswered";
        if (await db.Clues.AnyAsync(c => c.OrderId == message.OrderId && c.SourceSubcode == kind, ct))
            return;
        var baseClue = await RaisedClues.BuildBaseClue(sources, message.EnterpriseId, message.OutletId, message.Division, ct);
        await entry.Register(
            await imported.AttachFiles(
                baseClue with
                {
                    SourceSubcode = kind,
                    FoundAt = db.Now,
                    OrderId = message.OrderId,
                    OrderNumber = message.OrderNumber,
                    VerdictIds = message.VerdictIds,
                    Content = message.Summary,
                },
                ct
            ),
            ct
        );
    }
}

/// <summary>Raises a clue when the data checks found enough anomalies at an outlet, and attaches the table of evidence.</summary>
[StoredName("Qingjian.Matters.Clues.RaiseClueFromAnomaly", Title = "由数据异常生成线索")]
internal sealed class RaiseClueFromAnomaly(MattersDb db, ISources sources, ImportedEvidence imported, EnterClue entry) : IHandle<AnomalySuspected>
{
    public async Task HandleEvent(AnomalySuspected message, CancellationToken ct)
    {
        const string kind = "model";
        if (await db.Clues.AnyAsync(c => c.OutletId == message.OutletId && c.SourceSubcode == kind && c.FactFrom == message.From && c.FactTo == message.To, ct))
            return;
        var baseClue = await RaisedClues.BuildBaseClue(sources, message.EnterpriseId, message.OutletId, message.Division, ct);
        await entry.Register(
            await imported.AttachFiles(
                baseClue with
                {
                    SourceSubcode = kind,
                    FoundAt = db.Now,
                    Content = message.Summary,
                    FactFrom = message.From,
                    FactTo = message.To,
                    FileIds = message.FileId is { } file ? [file] : [],
                },
                ct
            ),
            ct
        );
    }
}

/// <summary>Raises a clue when electricity shows treatment off while production ran, or production against an ordered stop (用电监控).</summary>
[StoredName("Qingjian.Matters.Clues.RaiseClueFromElectricity", Title = "由用电异常生成线索")]
internal sealed class RaiseClueFromElectricity(MattersDb db, ISources sources, EnterClue entry) : IHandle<ElectricityBreach>
{
    public async Task HandleEvent(ElectricityBreach message, CancellationToken ct)
    {
        var baseClue = await RaisedClues.BuildBaseClue(sources, message.EnterpriseId, "", message.Division, ct);
        await entry.Register(
            baseClue with
            {
                SourceSubcode = "model",
                FoundAt = db.Now,
                OutletId = null,
                BreachKind = message.Kind,
                Content = message.Summary,
                FactFrom = message.From,
                FactTo = message.To,
            },
            ct
        );
    }
}

internal static class RaisedClues
{
    /// <summary>Builds a clue raised by monitoring, with its target filled in from the registry.</summary>
    public static async Task<NewClue> BuildBaseClue(ISources sources, string enterpriseId, string outletId, string division, CancellationToken ct)
    {
        var enterprise = await sources.FindEnterprise(enterpriseId, ct);
        var outlet = await sources.FindOutlet(outletId, ct);
        return new NewClue
        {
            SourceCode = "auto_monitoring",
            FoundAt = default,
            EnterpriseId = enterpriseId,
            OutletId = outletId,
            OutletName = outlet is null ? null : $"{outlet.Code} {outlet.Name}",
            Target = enterprise?.Name ?? "未登记的排污单位",
            Division = enterprise?.Division ?? division,
            Place = DescribePlace(enterprise, outlet),
            Element = outlet?.Medium switch
            {
                Medium.Water => "water",
                Medium.Air => "air",
                _ => "other",
            },
            Content = "",
        };
    }

    public static string DescribePlace(SourceEnterprise? enterprise, SourceOutlet? outlet) =>
        $"{(string.IsNullOrWhiteSpace(enterprise?.Address) ? enterprise?.DivisionName : enterprise.Address)} {outlet?.Name}".Trim() is { Length: > 0 } place
            ? place
            : "地点未登记";
}
