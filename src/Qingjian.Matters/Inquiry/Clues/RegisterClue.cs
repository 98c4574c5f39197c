namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>登记线索 by hand. What the registry knows of the target is taken from it, not typed.</summary>
internal static class RegisterClue
{
    public static void Map(RouteGroupBuilder clues) => clues.MapPost("/", Handle).Requires(Permission.RegisterClues).WithSummary("登记线索");

    private static async Task<Outcome<Created<StableCreatedClue>>> Handle(
        StableClueRequest request,
        MattersDb db,
        ISources sources,
        IPatrols patrols,
        FileStore files,
        ClueRules rules,
        EnterClue entry,
        InformantMasks masks,
        CancellationToken ct
    )
    {
        var enterprise = string.IsNullOrEmpty(request.EnterpriseId) ? null : await sources.FindEnterprise(request.EnterpriseId, ct);
        var outlet = string.IsNullOrEmpty(request.OutletId) ? null : await sources.FindOutlet(request.OutletId, ct);
        var round = string.IsNullOrEmpty(request.PatrolId) ? null : await patrols.Find(request.PatrolId, ct);
        if (!string.IsNullOrEmpty(request.PatrolId) && round is null)
            return Refusal.OfField("patrol-unknown", "patrolId", "未找到本次巡查，请从网格巡查重新打开。");

        if (!BuildClue(FillFromPatrol(request, round), enterprise, outlet, rules, db).Try(out var newClue, out var why))
            return why;
        if ((await files.Find(newClue.FileIds, ct)).Count != newClue.FileIds.Distinct().Count())
            return Refusal.OfField("file-unknown", "fileIds", "部分附件未找到，请重新上传。");
        var clue = await entry.Register(newClue with { PatrolId = round?.Id, GridId = round?.GridId }, ct);
        await masks.SealFiles(clue, CancellationToken.None);
        return TypedResults.Created($"/api/clues/{clue.Id}", new StableCreatedClue(clue.Id, clue.Number));
    }

    // Fills in the values that follow from the patrol, so that they need not be typed.
    private static StableClueRequest FillFromPatrol(StableClueRequest request, PatrolRound? round) =>
        round is null
            ? request
            : request with
            {
                Division = string.IsNullOrEmpty(request.Division) ? round.Division : request.Division,
                Target = string.IsNullOrWhiteSpace(request.Target) ? request.Place : request.Target,
            };

    // Builds the clue to enter from the request and the registry's data, or returns the faults by field.
    internal static Outcome<NewClue> BuildClue(StableClueRequest request, SourceEnterprise? enterprise, SourceOutlet? outlet, ClueRules rules, MattersDb db)
    {
        var clue = new NewClue
        {
            SourceCode = request.SourceCode,
            SourceSubcode = string.IsNullOrEmpty(request.SourceSubcode) ? null : request.SourceSubcode,
            FoundAt = request.FoundAt,
            EnterpriseId = enterprise?.Id,
            OutletId = outlet?.Id,
            OutletName = outlet is null ? null : $"{outlet.Code} {outlet.Name}",
            Target = enterprise?.Name ?? request.Target?.Trim() ?? "",
            Division = enterprise?.Division ?? request.Division ?? "",
            Place =
                enterprise is not null && string.IsNullOrWhiteSpace(request.Place)
                    ? RaisedClues.DescribePlace(enterprise, outlet)
                    : request.Place?.Trim() ?? "",
            Longitude = request.Longitude,
            Latitude = request.Latitude,
            Element = request.Element,
            Content = request.Content.Trim(),
            FileIds = request.FileIds ?? [],
        };
        var faults = rules.BuildRules(db.Now).ListRefusals(clue).SelectMany(why => why.Fields!).DistinctBy(each => each.Key).ToDictionary();
        if (!string.IsNullOrEmpty(request.EnterpriseId) && enterprise is null)
            faults["enterpriseId"] = ["未找到该企业，或不在您的管辖范围内。"];
        if (!string.IsNullOrEmpty(request.OutletId) && (outlet is null || outlet.EnterpriseId != enterprise?.Id))
            faults["outletId"] = ["排放口不属于所选企业，请重新选择。"];
        return faults.Count == 0 ? clue : new Refusal(ClueRules.Incomplete, "线索还有内容需要更正，见各项说明。", faults);
    }
}
