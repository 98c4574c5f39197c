using Qingjian.Judgement.Causes;
using Qingjian.Judgement.Proofreading;

namespace Qingjian.Cases.PaperChecks;

/// <summary>A person corrects what was read, and the paper is checked again by the law that is loaded now.</summary>
internal static class CorrectPaperReading
{
    private const int MaxNameLength = 100;
    private const int MaxArticlesLength = 600;
    private const decimal MaxAmount = 1e12m;

    internal sealed record Request(long Version, PaperReading Reading);

    [Signals("paper-checks")]
    public static async Task<Outcome<ReadPaperCheck.View>> Handle(string id, Request request, MattersDb db, SecondReader reader, CancellationToken ct)
    {
        if (await PaperCheck.VisibleToCaller(db).SingleOrDefaultAsync(each => each.Id == id, ct) is not { } check)
            return Refusal.NotFound;
        db.ExpectVersion(check, request.Version);
        if (check.Unread is { } unread)
            return Refusal.Of("paper-unread", unread);
        if (ValidateReading(request.Reading, reader) is { } fault)
            return fault;
        var reading = NormaliseReading(request.Reading, reader);
        check.SetReport(reading, reader.Check(check.Text, reading, check.Division, db.Today));
        check.CorrectedByName = db.Caller.Name;
        await db.Commit(new AuditRecord("paper-check.correct", PaperCheck.Type, id, "更正文书核查读出的内容"), ct);
        return ReadPaperCheck.ToView(check);
    }

    private static Refusal? ValidateReading(PaperReading typed, SecondReader reader)
    {
        if (typed.Charges.Count is 0 or > SecondReader.MaxCharges || typed.Parts.Count > SecondReader.MaxCharges || typed.Charges.Any(charge => charge is null))
            return RefuseField("charges", $"违法行为应有1至{SecondReader.MaxCharges}项。");
        (string Field, string? Value)[] names =
        [
            ("agency", typed.Agency),
            ("number", typed.Number),
            ("party", typed.Party),
            ("creditCode", typed.CreditCode),
            ("reviewBody", typed.ReviewBody),
        ];
        (string Field, string? Value)[] periods =
        [
            ("stateWithin", typed.StateWithin),
            ("hearingWithin", typed.HearingWithin),
            ("payWithin", typed.PayWithin),
            ("reviewWithin", typed.ReviewWithin),
            ("sueWithin", typed.SueWithin),
        ];
        (string Field, string? Value)[] articles =
        [
            ("lateArticle", typed.LateArticle),
            .. typed.Charges.SelectMany(charge => new[] { charge.Duty, charge.Penalty }, (_, text) => ("charges", (string?)text)),
        ];
        (string Field, DateOnly? Value)[] days =
        [
            ("foundOn", typed.FoundOn),
            ("filedOn", typed.FiledOn),
            ("toldOn", typed.ToldOn),
            ("signedOn", typed.SignedOn),
            .. typed.Charges.Select(charge => ("charges", charge.ActOn)),
        ];
        (string Field, decimal? Value)[] amounts =
        [
            ("fine", typed.Fine?.Yuan),
            ("confiscated", typed.Confiscated?.Yuan),
            ("latePercent", typed.LatePercent),
            .. typed.Parts.Select(part => ("parts", (decimal?)part.Yuan)),
            .. typed.Charges.SelectMany(charge => new[] { charge.Fine?.Yuan, charge.Counted }, (_, yuan) => ("charges", yuan)),
        ];
        return CheckFields(names, text => text?.Length > MaxNameLength, $"不能超过{MaxNameLength}个字。")
            ?? CheckFields(names, text => text is not null && SecondReader.MaskIdentityNumbers(text) != text, "此处请勿填写身份证号码。")
            ?? CheckFields(periods, text => UserInput.Optional(text) is not null && ToldPeriod.Read(text) is null, "期限请填写为数字加“日”“个月”或“个工作日”。")
            ?? CheckFields(
                articles,
                text => UserInput.Optional(text) is { } given && (given.Length > MaxArticlesLength || reader.ParseArticles(given) is null),
                "条款请填写为“《大气污染防治法》第四十五条”，几条之间用分号隔开。"
            )
            ?? CheckFields(days, day => day?.Year is < 1900 or > 2099, "日期的年份不正确，请核对。")
            ?? CheckFields(amounts, yuan => yuan is < 0 or > MaxAmount, "数额不能是负数，也不能超过一万亿。")
            ?? (typed.Others.Except(FurtherPenalty.Known).Any() ? RefuseField("others", "请从列出的处罚种类中选择。") : null);
    }

    private static Refusal? CheckFields<T>((string Field, T Value)[] fields, Func<T, bool> isInvalid, string message) =>
        fields.Where(each => isInvalid(each.Value)).Select(each => RefuseField(each.Field, message)).FirstOrDefault();

    private static Refusal RefuseField(string field, string message) => Refusal.OfField("paper-reading", field, message);

    private static PaperReading NormaliseReading(PaperReading typed, SecondReader reader) =>
        typed with
        {
            Agency = ToOptionalLine(typed.Agency),
            Number = ToOptionalLine(typed.Number),
            Party = ToOptionalLine(typed.Party),
            CreditCode = ToOptionalLine(typed.CreditCode),
            ReviewBody = ToOptionalLine(typed.ReviewBody),
            Charges =
            [
                .. typed.Charges.Select(charge =>
                    charge with
                    {
                        Duty = reader.ParseArticles(charge.Duty) ?? "",
                        Penalty = reader.ParseArticles(charge.Penalty) ?? "",
                    }
                ),
            ],
            Others = [.. typed.Others.Distinct()],
            StateWithin = ToldPeriod.Read(typed.StateWithin)?.ToString(),
            HearingWithin = ToldPeriod.Read(typed.HearingWithin)?.ToString(),
            PayWithin = ToldPeriod.Read(typed.PayWithin)?.ToString(),
            ReviewWithin = ToldPeriod.Read(typed.ReviewWithin)?.ToString(),
            SueWithin = ToldPeriod.Read(typed.SueWithin)?.ToString(),
            LateArticle = reader.ParseArticles(typed.LateArticle ?? ""),
        };

    private static string? ToOptionalLine(string? typed) => UserInput.Optional(UserInput.Line(typed));
}
