using System.Runtime.CompilerServices;
using Qingjian.Judgement.Deadlines;
using Qingjian.Judgement.Discretion;
using Qingjian.Judgement.Limits;
using Qingjian.Matters.Handbook.Changes;
using Qingjian.Matters.Handbook.Loading;
using Qingjian.Platform;
using Qingjian.Platform.Operations.Guide;

namespace Qingjian.Matters.Handbook;

/// <summary>The reference material that an officer looks up offline, in one response: laws, limits, the working calendar and the calculator tables.</summary>
internal static class HandbookModule
{
    // The digests are cached because every phone asks whenever it comes online, and the laws take up several megabytes.
    private static readonly ConditionalWeakTable<IReadOnlyList<Statute>, byte[]> LawDigests = [];

    /// <param name="Digest">The digest of the content; a client that already has the content sends it as <c>have</c>.</param>
    /// <param name="Content">Null when the caller has it already.</param>
    internal sealed record Edition(string Digest, Content? Content);

    /// <param name="Laws">Every version, repealed ones too.</param>
    /// <param name="Standards">Those in force today.</param>
    internal sealed record Content(
        IReadOnlyList<Statute> Laws,
        IReadOnlyList<Statute> Standards,
        IReadOnlyList<Year> Calendar,
        MultipleRule Multiple,
        OxygenRule Oxygen,
        NoiseLimits NoiseLimits,
        NoiseCorrection NoiseCorrection,
        WaterSampling WaterSampling,
        StackSampling StackSampling
    )
    {
        /// <summary>The causes in force today.</summary>
        public IReadOnlyList<Violation> Violations { get; init; } = [];

        /// <summary>The violations for which no penalty need be imposed in the caller's area: 首违不罚 and similar rules.</summary>
        public IReadOnlyList<LeniencyItem> Pardons { get; init; } = [];

        /// <summary>Maps the terms that officers type to the terms that the texts use.</summary>
        public IReadOnlyList<SearchStatutes.Synonym> Synonyms { get; init; } = SearchStatutes.Synonyms;

        public IReadOnlyList<EverydayQuestion> Questions { get; init; } = EverydayQuestion.All;
    }

    /// <summary>One basis of a cause; a cause may have several, the code's own first.</summary>
    internal sealed record Violation(string Code, string Name, string Article, decimal? FineMin, decimal? FineMax, string FineBasis, string Aggravated)
    {
        /// <summary>The ordinary fine in words; null where there is none.</summary>
        public string? Fine { get; init; }

        /// <summary>The articles of the duty.</summary>
        public string? Duty { get; init; }

        /// <summary>The names that officers use for the cause.</summary>
        public IReadOnlyList<string> Words { get; init; } = [];

        /// <summary>Everyday accounts of such an act. A bureau may add its own from real matters, so outsiders get none.</summary>
        public IReadOnlyList<string> Told { get; init; } = [];
    }

    /// <param name="Provisional">暂定: no notice is loaded.</param>
    /// <param name="Special">Days that the notice names; all others follow the week.</param>
    internal sealed record Year(int Number, bool Provisional, string Document, IReadOnlyList<SpecialDay> Special);

    /// <param name="Id">The id of the text or record; after 更正, the id of the new draft.</param>
    internal sealed record ActedText(string Id);

    internal sealed record SpecialDay(DateOnly Date, bool Workday, string Name);

    public static IServiceCollection AddHandbook(this IServiceCollection services)
    {
        services.AddSingleton<HandbookLaw>().AddSingleton(all => new Statutes(all.GetRequiredService<HandbookLaw>().Texts.All.Select(each => each.Body)));
        services.AddSingleton<LoadedStatutes>().AddSingleton<LastCatalogueCheck>().AddScoped<ImportStatute>().AddScoped<IOpeningSource, StatutesOpening>();
        services
            .AddSingleton<IPaperLawCheck, StoppedPapers>()
            .AddRows(model => model.Entity<StatuteChange>())
            .AddWorkflow<MattersDb, StatuteChange>(StatuteChangeStateMachine.Table)
            .Corrects<StatuteChange>(it => it.CorrectedBy("edit", "correct").WithdrawnBy("withdraw"));
        if (Background.IsEnabled)
            services.AddHostedService(all => all.GetRequiredService<LoadedStatutes>());
        return services
            .AddRows(model =>
                model.Entity<StatuteText>(text =>
                {
                    text.Property(each => each.Articles).AsJson();
                    text.Property(each => each.Remarks).AsJson();
                })
            )
            .AddWorkflow<MattersDb, StatuteText>(StatuteTextStateMachine.Table)
            .Corrects<StatuteText>(it => it.CorrectedBy("describe", "mend", "correct").WithdrawnBy("withdraw"))
            .AddAttachments<MattersDb>(Permission.ReadDrafts, (db, file) => db.Set<StatuteText>().Where(text => text.FileId == file));
    }

    public static void MapHandbook(this IEndpointRouteBuilder app)
    {
        app.MapGroup("/api")
            .MapGet("/handbook", ShowHandbook)
            .WithTags("handbook")
            .Requires(Permission.SignedIn)
            .WithSummary("执法手册：手机上查阅的法规和表格");
        var statutes = app.MapGroup("/api/statutes").WithTags("法规全文");
        statutes.MapGet("/words", ReadCited.Handle).Requires(Permission.ReadSettings).WithSummary("所引条、款、项在某一天的原文");
        statutes.MapGet("/search", SearchStatutes.Handle).Requires(Permission.ReadSettings).WithSummary("按关键词、俗称或条号检索法规");
        statutes.MapGet("/", ShowStatutes.ShowOverview).Requires(Permission.ReadSettings).WithSummary("已有的法规、还缺的法规，以及案由库与原文的核对结果");
        statutes.MapGet("/text", ShowStatutes.ShowText).Requires(Permission.ReadSettings).WithSummary("一部法规在某一天的条文");

        var texts = app.MapGroup("/api/statute-texts").WithTags("法规全文");
        texts
            .MapPost("/", (ImportStatute.PasteRequest request, ImportStatute bring, CancellationToken ct) => bring.ImportPasted(request, ct))
            .Requires(Permission.ConfirmRules)
            .WithSummary("粘贴一条或者几条法规条文");
        texts
            .MapPost("/files", (IFormFile file, ImportStatute bring, CancellationToken ct) => bring.ImportFile(file, ct))
            .Requires(Permission.ConfirmRules)
            .DisableAntiforgery()
            .WithMetadata(new FileSizeLimit(StatuteFile.MaxBytes, Margin: StatuteFile.MaxBytes))
            .WithSummary("导入一部法规（Word 文档、网页或者文本文件）");
        texts.MapGet("/{id}/articles", ShowStatuteTexts.ShowPreview).Requires(Permission.ReadDrafts).WithSummary("法规文本的条文、缺漏和与现用版本的差别");
        texts.MapList(StatuteTextStateMachine.Table, ShowStatuteTexts.Definition);
        texts.MapDetails(Permission.ReadDrafts, (StatuteText text) => ShowStatuteTexts.Definition.ApplyView(text));
        texts
            .MapGroup("")
            .AddEndpointFilter(ReloadAfterChange)
            .MapWorkflow(StatuteTextStateMachine.Table, (text, work) =>
                Task.FromResult(new ActedText((work.Created.OfType<StatuteText>().FirstOrDefault() ?? text).Id))
            );

        var changes = app.MapGroup("/api/statute-changes").WithTags("法规全文");
        changes.MapPost("/", EnterStatuteChange.Handle).Requires(Permission.ConfirmRules).WithSummary("登记法规的废止或暂停适用");
        changes.MapList(StatuteChangeStateMachine.Table, ListStatuteChanges.Definition);
        changes.MapDetails(Permission.ReadDrafts, (StatuteChange change) => ListStatuteChanges.Definition.ApplyView(change));
        changes
            .MapGroup("")
            .AddEndpointFilter(ReloadAfterChange)
            .MapWorkflow(StatuteChangeStateMachine.Table, (change, work) =>
                Task.FromResult(new ActedText((work.Created.OfType<StatuteChange>().FirstOrDefault() ?? change).Id))
            );
    }

    // What an action confirmed or withdrew takes effect before the response is sent.
    private static async ValueTask<object?> ReloadAfterChange(EndpointFilterInvocationContext call, EndpointFilterDelegate next)
    {
        var answer = await next(call);
        await call.HttpContext.RequestServices.GetRequiredService<LoadedStatutes>().NotifyAndReload();
        return answer;
    }

    private static Ok<Edition> ShowHandbook(
        string? have,
        HandbookLaw tables,
        Statutes statutes,
        ILawInForce law,
        TimeProvider clock,
        CallerContext caller,
        IEnumerable<IHandbookTable> further
    )
    {
        var (day, book) = (BeijingTime.DayOf(clock.GetUtcNow()), law.Book);
        var content = BuildContent(day, tables, statutes, book, further) with
        {
            Violations =
            [
                .. from cause in book.Causes(day).ListInForce(day)
                orderby cause.Rank
                select new Violation(
                    cause.Code,
                    cause.ItemName ?? cause.Name,
                    cause.PenaltyArticle,
                    cause.FineMin,
                    cause.FineMax,
                    cause.FineBasis,
                    cause.Aggravated
                )
                {
                    Fine = cause.Basis.Tiers[0].Fine?.InWords(),
                    Duty = cause.Basis.Duty,
                    Words = [.. cause.Entry.Words.Union(cause.Basis.Words)],
                    Told = caller.Current.May(Permission.ReadClues) ? cause.Entry.Told : [],
                },
            ],
            Pardons =
            [
                .. book.LeniencyOn(caller.Current.DivisionCode, day).SelectMany(list => list.Items).Where(item => item.Kinds.Contains(LeniencyKind.May)),
            ],
        };
        var digest = Convert.ToHexStringLower(Hash(new { rest = content with { Laws = [] }, laws = LawDigests.GetValue(content.Laws, Hash) }));
        return TypedResults.Ok(new Edition(digest, digest == have ? null : content));
    }

    private static byte[] Hash(object content) => SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(content));

    private static Content BuildContent(DateOnly day, HandbookLaw tables, Statutes statutes, Rulebook book, IEnumerable<IHandbookTable> further)
    {
        if (!book.RulesOn(new LimitRequest(Medium.Air, []), day).Try(out var rules, out var why))
            throw new InvalidOperationException(why.Message);
        var (rulings, validitySource) = (TableSource.Of(rules.Rulings.Rule), TableSource.Of(rules.Validity.Rule));
        var air = rules.Validity.OxygenAir ?? 21m;
        return new(
            statutes.All,
            [
                .. book.StandardsOn(day).Select(standard => Statute.FromStandard(standard, book, day)),
                .. book.NoiseStandards.Select(standard => Statute.FromNoiseStandard(standard, book)),
                .. further.Select(table => table.BuildTable(day)),
            ],
            [.. book.Calendar.Years.Select(ToYear)],
            new(rulings.Document, "超标倍数", rulings.Trust, int.Parse(rules.Rulings.Setting("M42"), CultureInfo.InvariantCulture)),
            new(validitySource.Document, "附录D 式(28)", validitySource.Trust, air, rules.Validity.OxygenUndefinedFrom ?? air),
            tables.NoiseLimits.On(day).Body,
            tables.NoiseCorrection.On(day).Body,
            tables.WaterSampling.On(day).Body,
            tables.StackSampling.On(day).Body
        );
    }

    private static Year ToYear(CalendarYear year) =>
        new(
            year.Year,
            year.Provisional,
            year.Source.Document,
            [.. year.Special.OrderBy(day => day.Key).Select(day => new SpecialDay(day.Key, day.Value.IsWorkday, day.Value.Name))]
        );
}
