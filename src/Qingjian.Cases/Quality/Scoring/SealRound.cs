using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Quality.Statistics;
using Qingjian.Evidence.Draws;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Cases.Quality.Scoring;

/// <summary>发起评查: lists the closed cases of the caller's area and seals the list with a secret.</summary>
internal static class SealRound
{
    private const int MaxListed = 50_000;
    private const int MaxPicked = 500;

    internal sealed record Request(
        [FormField("案卷类型")] DossierKind Kind,
        [FormField("结案日期自")] DateOnly ClosedFrom,
        [FormField("结案日期至")] DateOnly ClosedTo,
        [FormField("每个区县抽取卷数", Hint = "不足此数的区县全部抽取")] int PerCounty,
        [FormField("公开随机数", MaxLength = 100, Hint = "事先无人知晓、公布后均可查询的数", Example = "例如：第2026150期双色球开奖号码")] string ValueName,
        [FormField("公开随机数的公布日期")] DateOnly ValueOn
    );

    internal sealed record SealedRound(string Id);

    public static async Task<Outcome<SealedRound>> Handle(
        [Validated] Request request,
        MattersDb db,
        Workflow<ReviewRound> workflow,
        ScoringLaw law,
        SecretBox secrets,
        CancellationToken ct
    )
    {
        var today = db.Today;
        if (ValidateRound(request, today) is { } fault)
            return fault;
        var paper = $"|{law.On(today).Body.SheetOf(request.Kind).Paper}|";
        var cases = await db.Set<CaseTally>()
            .Where(each => each.ClosedOn >= request.ClosedFrom && each.ClosedOn <= request.ClosedTo && each.Papers.Contains(paper))
            .Where(each => db.Set<Case>().Any(caseFile => caseFile.Id == each.Id))
            .Select(each => new
            {
                each.Id,
                each.Division,
                each.Number,
            })
            .Take(MaxListed + 1)
            .ToListAsync(ct);
        var objects = cases.ConvertAll(each => new DrawObject(each.Division[..6], each.Id, each.Division, each.Number));
        var classes = objects
            .CountBy(each => each.Class)
            .OrderBy(county => county.Key, StringComparer.Ordinal)
            .Select(county => new DrawClass(county.Key, Math.Min(county.Value, request.PerCounty)))
            .ToList();
        var picked = classes.Sum(each => each.Count);
        if (picked == 0)
            return Refusal.OfField("round-empty", "closedFrom", $"该时段没有已结案的{request.Kind.InChinese()}案卷，请更换时段或类型。");
        if (cases.Count > MaxListed || picked > MaxPicked)
            return Refusal.Of("round-large", $"一个批次最多从{MaxListed}卷中抽取{MaxPicked}卷，请缩短时段或减少卷数。");

        var (id, secret) = (NewId.Make(), RandomNumberGenerator.GetBytes(Drawing.SecretBytes));
        var pool = new DrawPool(id, Team: 0, MostVisits: 0, classes, objects, [], []).Write();
        var round = new ReviewRound
        {
            Id = id,
            Division = db.Caller.DivisionCode,
            Number = $"案卷评查〔{today.Year}〕{await db.NextNumber("review-round", db.Caller.DivisionCode, today.Year, ct)}号",
            Kind = request.Kind,
            ClosedFrom = request.ClosedFrom,
            ClosedTo = request.ClosedTo,
            Listed = cases.Count,
            Picked = picked,
            PoolDigest = Convert.ToHexStringLower(Drawing.DigestOf(pool)),
            SecretDigest = Convert.ToHexStringLower(SHA256.HashData(secret)),
            ValueName = request.ValueName.Trim(),
            ValueOn = request.ValueOn,
            SealedAt = db.Now,
        };
        db.Add(ReviewPool.Of(id, pool, secret, secrets));
        await workflow.Commit(
            round,
            workflow
                .BeginCreate(round, "seal", $"封存名单：{cases.Count}卷中抽取{picked}卷", ct)
                .AttachDigest(round.PoolDigest)
                .AddEvidenceDetail(new { round.SecretDigest })
        );
        return new SealedRound(id);
    }

    private static Refusal? ValidateRound(Request request, DateOnly today) =>
        request.PerCounty < 1 ? Refusal.OfField("round-count", "perCounty", "每个区县至少抽取1卷。")
        : request.ClosedTo < request.ClosedFrom ? Refusal.OfField("round-days", "closedTo", "截止日期不能早于开始日期。")
        : request.ValueOn <= today ? Refusal.OfField("round-value-known", "valueOn", "公开随机数须在名单封存以后才公布，请选择明天或以后的日期。")
        : null;
}
