using Qingjian.Cases.Discretion.SimilarCases;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Judgement.Discretion;
using Qingjian.Matters.Complaints;
using Qingjian.Matters.ImportedHistory;
using Qingjian.Matters.Inquiry.Clues;

namespace Qingjian.Cases.Discretion;

/// <summary>Reads the circumstances of a case from where they are already stored: the clue, readings, record, registry, earlier decisions and
/// complaints.</summary>
internal sealed class GatherKnown(MattersDb db, ISources sources, IEntries entries, IStations stations, IReadings readings, IFlowBases bases)
{
    private const string SewagePlant = "4620";
    private const int RepeatYears = 2,
        ComplaintYears = 1,
        MaxDaysRead = 366;

    private static readonly string[] PermitLevels = ["登记管理", "简化管理", "重点管理"];

    public async Task<IReadOnlyList<Known>> Of(Case caseFile, Violation one, bool fromAct, CancellationToken ct)
    {
        // The clue's measurements concern only the violation for which the case was filed.
        var first = one.Number == 1;
        var clue = first ? await db.Clues.AsNoTracking().SingleOrDefaultAsync(each => each.Id == caseFile.ClueId, ct) : null;
        var evidence = (await db.Set<CaseEvidence>().AsNoTracking().Where(each => each.CaseId == caseFile.Id && each.Excluded == null).ToListAsync(ct)).ToLookup(
            each => each.Origin
        );
        string[] measured = !first ? [] : [.. evidence["verdict"].Concat(evidence["file"].Where(each => each.MonitoringReport)).Select(each => each.Id)],
            seen = [.. evidence["inspection"].Select(each => each.Id)];
        var (anchor, days) = (fromAct ? one.ActFrom : one.FoundOn, one.ActTo.DayNumber - one.ActFrom.DayNumber + 1);
        Known?[] all =
        [
            Multiple.Of(clue?.FactorCode, clue?.FactValue, clue?.FactLimit, one.Facts) is { } multiple
                ? new(KnownFact.Multiple, multiple, $"超标{Plain(multiple, 4)}倍", measured, clue is null ? [] : [new(caseFile.ClueNumber, $"/clues/{clue.Id}")])
                : null,
            new(KnownFact.Days, days, $"{BeijingTime.InChinese(one.ActFrom)}至{BeijingTime.InChinese(one.ActTo)}，持续{days}日", [.. measured, .. seen], [])
            {
                OnPaper = days == 1 ? "行为发生在一日之内" : $"行为持续{days}日",
            },
            clue?.OutletId is { } outlet ? await Flow(caseFile, one, outlet, clue.Element == "water", measured, ct) : null,
            await Repeats(caseFile, one, anchor, ct),
            await Complaints(caseFile, anchor, ct),
            await Correction(caseFile, seen, ct),
            await Permit(caseFile, one, ct),
            one.Harm switch
            {
                HarmDone.Pollution => new(KnownFact.Harm, 1, "案卷认定造成环境污染、生态破坏等危害后果", [], []),
                HarmDone.LifeOrHealth => new(KnownFact.Harm, 2, "案卷认定涉及公民生命健康安全且有危害后果", [], []),
                _ => null,
            },
        ];
        return [.. all.OfType<Known>()];
    }

    private static string Plain(decimal number, int decimals) =>
        UserInput.Trimmed(Math.Round(number, decimals, MidpointRounding.ToZero)).ToString(CultureInfo.InvariantCulture);

    private async Task<Known?> Flow(Case caseFile, Violation one, string outlet, bool water, string[] evidence, CancellationToken ct)
    {
        var first = one.ActTo.AddDays(-MaxDaysRead) is var earliest && earliest > one.ActFrom ? earliest : one.ActFrom;
        var hours =
            from station in stations.SpeakingFor(outlet)
            from reading in readings.Of(station.Mn, PeriodKind.Hour, BeijingTime.StartOf(first), BeijingTime.StartOf(one.ActTo.AddDays(1)))
            where station.OutletOf(GreatestFlow.CodeOf(water), BeijingTime.DayOf(reading.Time)) is { Record: true } binding && binding.OutletId == outlet
            select reading;
        if (GreatestFlow.Of(hours, water ? null : await bases.ConversionOf(outlet, ct)) is not { } most)
            return null;
        KnownSource[] source = [new("企业档案", $"/sources/{caseFile.EnterpriseId}")];
        var day = BeijingTime.InChinese(most.Day);
        if (!water)
            return new(KnownFact.GasFlow, most.Volume, $"自动监测的最大小时烟气量{Plain(most.Volume, 0)}立方米（{day}）", evidence, source);
        var plant = caseFile.EnterpriseId is { } id && (await sources.Enterprise(id, ct))?.Industry == SewagePlant;
        var said = $"自动监测的最大日排水量{Plain(most.Volume, 1)}吨（{day}，{most.Hours}个小时）";
        return new(plant ? KnownFact.PlantFlow : KnownFact.WaterFlow, most.Volume, plant ? $"{said}，按生活污水厂计" : said, evidence, source);
    }

    // A violation that was pardoned under a list item still counts; one that was not proven does not.
    private async Task<Known?> Repeats(Case caseFile, Violation one, DateOnly anchor, CancellationToken ct)
    {
        var (since, code) = (anchor.AddYears(-RepeatYears), caseFile.Party.CreditCode);
        var (name, older) = (UserInput.NameKey(caseFile.Party.Name), code is { Length: 18 } ? code[8..17] : code);
        // The offender is the legal person, at whichever of its plants.
        List<string> plants = code is null ? [] : [.. await sources.AllPlantIds(code, ct)];
        if (caseFile.EnterpriseId is { } source)
            plants.Add(source);
        // The party of an imported case need not be registered.
        var imported = await db.Set<BroughtIn>()
            .IgnoreQueryFilters()
            .Where(each =>
                (code != null && (each.PartyCode == code || each.PartyCode == older)) || (each.PartyKey == name && (code == null || each.PartyCode == null))
            )
            .Where(each => each.Kind == PastKind.Decision || each.Kind == PastKind.OpenCase)
            .Select(each => each.Id)
            .ToListAsync(ct);
        // A sealed case that was decided counts too, and is not named.
        var others = await db.Set<Case>()
            .IgnoreQueryFilters()
            .AsNoTracking()
            .Where(each => each.Id != caseFile.Id && each.Decision != null && each.FoundOn >= since && each.FoundOn < anchor)
            .Where(each =>
                plants.Contains(each.EnterpriseId!) || imported.Contains(each.Id) || (each.EnterpriseId == null && each.Title.StartsWith(caseFile.Party.Name))
            )
            .Select(each => new
            {
                each.Id,
                each.EnterpriseId,
                each.Party,
                each.Decision,
                Sealed = db.CaseSeals.Any(seal => seal.ObjectId == each.Id),
                Pardoned = db.Set<CaseGround>().Any(ground => ground.CaseId == each.Id && ground.DecidedOn != null && ground.ItemId != CaseGround.Unlisted),
            })
            .ToListAsync(ct);
        List<KnownSource?> earlier =
        [
            .. others
                .Where(each =>
                    each.EnterpriseId is not null || imported.Contains(each.Id) || (each.Party.Name, each.Party.CreditCode) == (caseFile.Party.Name, code)
                )
                .Where(each => !each.Decision!.NoPenalty || each.Pardoned || each.Decision.PaperId == Elsewhere.Id)
                .OrderBy(each => each.Sealed)
                .DistinctBy(each => each.Decision!.Number)
                .Select(each => each.Sealed ? null : new KnownSource(each.Decision!.Number, $"/cases/{each.Id}")),
        ];
        var named = earlier.OfType<KnownSource>().ToList();
        var unnamed = named.Count == earlier.Count ? "" : $"（其中{earlier.Count - named.Count}次不在此列明，请向局领导核实）";
        var cited = named.Count == 0 ? "" : $"（{string.Join('、', named.Select(each => each.Name))}{(unnamed.Length > 0 ? "等" : "")}）";
        var said = earlier.Count == 0 ? "本系统和导入的历史决定中未查到其他违法记录" : $"另有{earlier.Count}次违法记录，连同本次共{earlier.Count + 1}次";
        // Violations found together do not count as prior records of one another. A person decides whether the later one is still a first offence.
        var before = caseFile.Violations().Where(each => each.ActFrom < one.ActFrom).Select(each => each.Ordinal()).ToList();
        var beside = before.Count == 0 ? "" : $"；本案{string.Join('、', before)}违法行为发生在本项之前，未计入，请一并判断";
        return new(KnownFact.Repeats, earlier.Count + 1, $"{Window(since, anchor)}{said}{unnamed}{beside}", [], named)
        {
            OnPaper = Window(since, anchor).TrimEnd('，') + (earlier.Count == 0 ? "未查到其他环境违法记录" : $"另有环境违法记录{earlier.Count}次{cited}"),
        };
    }

    private async Task<Known?> Complaints(Case caseFile, DateOnly anchor, CancellationToken ct)
    {
        if (caseFile.EnterpriseId is null)
            return null;
        var since = anchor.AddYears(-ComplaintYears);
        var (from, until) = (BeijingTime.StartOf(since), BeijingTime.StartOf(anchor));
        // This case's own clue counts even though it is sealed, because only the case's team reads this.
        var clues = db.Clues.Where(clue => !db.CaseSeals.Any(seal => seal.ObjectId == clue.Id && seal.CaseId != caseFile.Id));
        var found = await db.OnRecord<Complaint>()
            .Where(each => each.EnterpriseId == caseFile.EnterpriseId && each.ReceivedAt >= from && each.ReceivedAt < until)
            .Where(each =>
                each.Proved == true || clues.Any(clue => clue.Id == each.ClueId && (clue.State == ClueState.Confirmed || clue.State == ClueState.Filed))
            )
            .Select(each => new KnownSource(each.Number, "/complaints/" + each.Id))
            .ToListAsync(ct);
        return new(
            KnownFact.Complaints,
            found.Count,
            $"{Window(since, anchor)}{(found.Count == 0 ? "未查到查实的投诉" : $"查实投诉{found.Count}件")}",
            [],
            found
        );
    }

    private static string Window(DateOnly since, DateOnly anchor) => $"{BeijingTime.InChinese(since)}至{BeijingTime.InChinese(anchor.AddDays(-1))}，";

    private async Task<Known?> Correction(Case caseFile, string[] seen, CancellationToken ct)
    {
        if (caseFile.Rectification is { ReinspectedOn: { } on, Finding: { } finding })
            return finding is ReinspectionFinding.Corrected or ReinspectionFinding.Stopped
                ? new(KnownFact.Correction, 1, $"{BeijingTime.InChinese(on)}复查时违法行为已经改正或者停止", [], [])
                : new(KnownFact.Correction, 2, $"{BeijingTime.InChinese(on)}复查时没有改正或者拒绝复查", [], []);
        return
            await db.Inspections.AsNoTracking().SingleOrDefaultAsync(each => each.Id == caseFile.InspectionId, ct) is { Content.PutRight: [_, ..] mended } record
            ? new(
                KnownFact.Correction,
                0,
                $"检查时当场改正：{string.Join('；', mended.Select(each => each.What.TrimEnd('。')))}",
                seen,
                [new("现场检查笔录", $"/inspections/{record.Id}")]
            )
            : null;
    }

    private async Task<Known?> Permit(Case caseFile, Violation one, CancellationToken ct) =>
        caseFile.EnterpriseId is { } id
        && await entries.Of("permit", null, id, one.ActTo, ct) is [var permit, ..]
        && Array.IndexOf(PermitLevels, permit.Answers.GetValueOrDefault("level")) is >= 0 and var level
            ? new(KnownFact.Permit, level + 1, $"企业档案记载为{PermitLevels[level]}", [], [new("企业档案", $"/sources/{id}")])
            {
                OnPaper = $"排污许可管理类别为{PermitLevels[level]}",
            }
            : null;
}
