using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Serving;
using Qingjian.Matters.Mobile.Notebooks;
using Qingjian.Matters.Mobile.Sightings;
using Qingjian.Platform.Documents.Papers.Numbers;
using Qingjian.Platform.Documents.Papers.Templates;

namespace Qingjian.Cases.Ordinary.SiteOrders;

/// <summary>Records an order that the party already holds. Faults in its legal basis or officers therefore cause no refusal, but are noted for the reviewing
/// head. Sending it twice is harmless.</summary>
[Issues(PaperCode.RectificationOrder, PaperCode.ProofOfService)]
internal sealed class ReceiveSiteOrder(
    MattersDb db,
    Workflow<SiteOrder> workflow,
    OrderWording wording,
    IAgencies agencies,
    IOfficers officers,
    FileStore files,
    Rulebook book
)
{
    /// <param name="Id">The phone's id for the order, the same for each retry.</param>
    /// <param name="NotebookId">The notebook of the visit.</param>
    /// <param name="Keys">The keys of the order's grounds in the downloaded wording.</param>
    /// <param name="Lines">The text as it was handed over, down to the contact lines.</param>
    /// <param name="Form">The template into which the server set these lines before they were handed over.</param>
    internal sealed record Request(
        string Id,
        string NotebookId,
        string Number,
        DateTimeOffset MadeAt,
        string PartyName,
        string Cause,
        IReadOnlyList<string> Keys,
        string Demand,
        DateOnly MendBy,
        IReadOnlyList<Line> Lines,
        SignedReceipt Receipt,
        UsedForm? Form = null
    );

    /// <param name="Kind">text, heading or flush.</param>
    internal sealed record Line(string Kind, string Text);

    /// <param name="officerId">The officer on whose phone the order was made.</param>
    public async Task<Refusal?> Handle(Request request, string officerId, CancellationToken ct)
    {
        var visit = await db.Set<Notebook>().AsNoTracking().FirstOrDefaultAsync(each => each.Id == request.NotebookId && each.PersonId == officerId, ct);
        if (visit is null)
            return Refusal.Of("visit-unknown", "本次检查的现场记录尚未上传，上传后将自动重试。");
        var id = SignedReceipt.RowId(officerId, request.Id);
        if (await db.Set<SiteOrder>().IgnoreQueryFilters().AnyAsync(each => each.Id == id, ct))
            return null;
        if (!IsComplete(request))
            return Refusal.Of("order-incomplete", "决定书的文字与所记的当事人、改正内容或期限不一致。请保留手机中的数据，并联系系统管理员。");
        if (await agencies.FindForDivision(visit.Division, ct) is not { } agency)
            return Refusal.Of("no-agency", "该区县尚未登记生态环境局，请安全管理员登记，之后将自动重试。");
        var (receipt, day) = (request.Receipt, BeijingTime.DayOf(request.MadeAt));
        if (!(await receipt.Store(files, request.Number, visit.Division, ct)).Try(out var sheet, out var why))
            return why;

        var reserved = await NumberSiteOrder.FindReservation(db, visit, request.Number, ct);
        var order = new SiteOrder
        {
            Id = id,
            Division = visit.Division,
            NotebookId = visit.Id,
            EnterpriseId = await FindSourceId(visit, ct),
            Number = request.Number,
            PartyName = request.PartyName,
            Cause = request.Cause,
            Demand = request.Demand,
            MendBy = request.MendBy,
            MadeAt = request.MadeAt,
            OfficerIds = NameList.Of(visit.Sent.Crew.Select(each => each.PersonId).Union([visit.PersonId])),
            Officers = string.Join('、', receipt.Officers),
            ServedOn = BeijingTime.DayOf(receipt.At),
            Receiver = receipt.Receiver,
            Relation = receipt.Relation,
            ReceiptId = sheet.Id,
            Doubts = await DescribeDoubts(request, visit, agency, reserved, ct),
        };
        order.SetDue(book);
        var method = receipt.RefusalReason is null ? ServiceMethod.Direct : ServiceMethod.Left;
        var work = workflow.BeginCreate(order, "receive", $"现场责令改正，{BeijingTime.InChinese(order.ServedOn)}{ServiceProof.WordOf(method)}", ct);
        work.Audit.AttachFile(sheet.Id, sheet.Sha256, sheet.Size);
        var head = new PaperHead(agency, order.Number, day);
        var paper = await work.FileHandedOver(PaperCode.RectificationOrder, ToBlocks(request.Lines, head), head, reserved, request.Form?.TemplateId);
        if (request.Form is { } form && form.Sha256 != paper.ContentSha256)
            order.Doubts += "存档的文字与手机上按表式排出的不完全一致，机关信息可能有过修改。请与当事人收到的纸质件核对。";
        var service = new Service(
            method,
            receipt.Receiver,
            receipt.Relation,
            order.ServedOn,
            receipt.Officers,
            receipt.Witness,
            receipt.RefusalReason,
            sheet.Id,
            "",
            db.Now,
            db.Caller.Name
        )
        {
            Place = receipt.Place,
        };
        var proof = await work.Issue(PaperCode.ProofOfService, _ => ServiceProof.Blocks(order.Cause, order.PartyName, paper, service), agency);
        (paper.Service, order.PaperId) = (service with { ProofPaperId = proof.Id }, paper.Id);
        if (
            await db.FindCaseFor(order, ct) is { } caseFile
            && caseFile.JoinsAutomatically(order)
            && await work.RunAction<Case, TakeSiteOrder, SiteOrder>(caseFile, order) is null
        )
            (order.State, order.CaseId) = (SiteOrderState.InCase, caseFile.Id);
        await workflow.Commit(order, work);
        return null;
    }

    private async Task<string?> FindSourceId(Notebook visit, CancellationToken ct) =>
        visit.IsSighting()
            ? await db.Set<Sighting>().Where(each => each.NotebookId == visit.Id).Select(each => each.EnterpriseId).FirstOrDefaultAsync(ct)
            : await db.Inspections.Where(each => each.NotebookId == visit.Id).Select(each => each.EnterpriseId).FirstOrDefaultAsync(ct)
                ?? await db.Tasks.EvenWithheld().Where(each => each.Id == visit.TaskId).Select(each => each.EnterpriseId).FirstOrDefaultAsync(ct);

    /// <summary>The built-in text of an order.</summary>
    public static Block[] ToBlocks(IReadOnlyList<Line> lines, PaperHead head) =>
        [.. lines.Select((line, at) => ToParagraph(line) with { Ends = at == lines.Count - 1 }), head.Sign];

    public static bool AreFilled(IReadOnlyList<Line> lines) => lines is { Count: <= 200 } && SignedReceipt.AreFilled(30_000, lines.Select(line => line?.Text));

    private static Paragraph ToParagraph(Line line) =>
        line.Kind switch
        {
            "heading" => Passages.BuildHeading(line.Text),
            "flush" => Passages.Flush(line.Text),
            _ => Passages.Body(line.Text),
        };

    private static bool ContainsText(Request request, string words) => request.Lines.Any(line => line.Text.Contains(words, StringComparison.Ordinal));

    // The party, demand and deadline that the office follows up must appear in the text that the party read.
    private static bool IsComplete(Request request) =>
        request is { Keys.Count: > 0 and <= 10, MadeAt.Year: >= 2000 and <= 2200, MendBy.Year: <= 2200 }
        && SignedReceipt.AreFilled(100, request.Number, request.PartyName)
        && SignedReceipt.AreFilled(2000, request.Cause, request.Demand)
        && AreFilled(request.Lines)
        && ContainsText(request, request.PartyName)
        && ContainsText(request, request.Demand)
        && ContainsText(request, request.MendBy == BeijingTime.DayOf(request.MadeAt) ? "立即" : $"{PaperWords.Of(request.MendBy)}前");

    private async Task<string?> DescribeDoubts(Request request, Notebook visit, Agency agency, PaperNumber? reserved, CancellationToken ct)
    {
        var (day, doubts) = (BeijingTime.DayOf(request.MadeAt), new List<string>());
        var grounds = await wording.ListGrounds(visit.Division, day, request.Keys, ct);
        if (grounds.Count < request.Keys.Distinct().Count() || !grounds.TrueForAll(IsCited))
            doubts.Add("所引条文与案由库中当天有效的不一致，手机上的法规可能没有更新。");
        if (book.DeadlinesOn(day) is not { } limits || !ContainsText(request, CaseText.DescribeRemedies(agency, limits)))
            doubts.Add("所告知的救济途径或者期限与现在登记的不一致。");
        if (request.MendBy > day && BeijingTime.DayOf(request.Receipt.At) > request.MendBy)
            doubts.Add("送达时改正期限已经过了。");
        if (Receivers.IsStranger(request.Receipt.Receiver + request.Receipt.Relation))
            doubts.Add("收件人可能无权代当事人收件，请核对是否需要重新送达。");
        if (Receivers.IsInterested(request.Receipt.Witness, request.Receipt.Officers))
            doubts.Add("见证人是执法人员，请核对有没有留置的照片，是否需要重新送达。");
        if (visit.Sent.Crew.Count < 2)
            doubts.Add("现场记录里没有两名持有效执法证的人员。");
        foreach (var member in visit.Sent.Crew)
            if (!(await officers.MayEnforceAt(member.PersonId, request.MadeAt, visit.Division, ct)).Try(out _, out var why))
                doubts.Add($"{member.Name}：{why.Message}");
        if (BeijingTime.DayOf(request.Receipt.At) > db.Today)
            doubts.Add("送达日期晚于服务器收到的日期，手机的时钟可能不准。");
        if (await db.ResolveRegisteredNumber(request.Number, reserved?.PaperId, ct) is var registered && registered != request.Number)
            doubts.Add($"文号与另一份文书相同，本件登记为{registered}。如需更换文号，请撤销决定后重新作出。");
        if (await db.Set<SiteOrder>().AnyAsync(each => each.NotebookId == visit.Id && each.State != SiteOrderState.Revoked, ct))
            doubts.Add("同一次检查已有一份责令改正决定；如需重作，请撤销前一份。");
        return doubts.Count == 0 ? null : string.Concat(doubts);

        // With several acts, the sentence names each act by its number, so the leading 上述 is not compared.
        bool IsCited(OrderWording.Ground ground) =>
            ground
                .Paragraphs.Append(ground.Penalty)
                .All(words => ContainsText(request, words.StartsWith("上述", StringComparison.Ordinal) ? words[2..] : words));
    }
}
