using System.Runtime.CompilerServices;
using Qingjian.Platform.Messaging.Upward;

namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>The rows of a parcel for a bureau of another city: the clues transferred to that bureau, until it confirms receipt, and the receipt and result of
/// the clues that it sent. An informant's name and files are never sent.</summary>
internal sealed class CluesForPartner(
    Partner partner,
    MattersDb db,
    ISources sources,
    IUnits units,
    InquiryLaw law,
    InformantFiles files,
    IClueInformants informants
) : IReportable
{
    // Other installations read these headings and words, so they never change.
    public const string Number = "线索编号",
        Kind = "种类",
        Handed = "移送",
        Answered = "反馈",
        Letter = "移送函文号",
        Target = "对象",
        Code = "统一社会信用代码",
        Place = "地点",
        Longitude = "经度",
        Latitude = "纬度",
        Element = "环境要素",
        Found = "发现日期",
        Content = "反映事项",
        Findings = "已查情况",
        Reason = "移送理由",
        Due = "反馈期限",
        Attached = "附件",
        TheirNumber = "对方的线索编号",
        Received = "签收日期",
        Outcome = "办理结果";

    public string Subject => "跨区域线索";

    public IEnumerable<string> Fields =>
        [
            Number,
            Kind,
            Target,
            Letter,
            Code,
            Place,
            Longitude,
            Latitude,
            Element,
            Found,
            Content,
            Findings,
            Reason,
            Due,
            Attached,
            TheirNumber,
            Received,
            Outcome,
        ];

    /// <summary>Builds the <see cref="Clue.ParcelKey"/> of the clue that has this number at the partner.</summary>
    public static string KeyOf(Partner partner, string number) => $"{partner.Area} {number}";

    public static bool WasTransferredTo(Partner partner, Clue clue, UnitBook book) =>
        UserInput.NameKey(book.Find(clue.TransferredTo, clue.Division)?.Name ?? clue.TransferredTo ?? "")
        == UserInput.NameKey(book.Find(partner.Name, clue.Division)?.Name ?? partner.Name);

    public async IAsyncEnumerable<MatterFields> Read(DateOnly? since, IReadOnlyList<string>? only, [EnumeratorCancellation] CancellationToken ct)
    {
        var (book, keyPrefix, clues) = (
            await units.LoadBook(ct),
            KeyOf(partner, ""),
            db.Clues.AsNoTracking().OrderBy(clue => clue.RegisteredAt).ThenBy(clue => clue.Id)
        );
        var transferredClues = await clues.Where(clue => clue.State == ClueState.Transferred && clue.TransferReceivedOn == null).ToListAsync(ct);
        foreach (var clue in transferredClues.Where(clue => WasTransferredTo(partner, clue, book)))
            yield return await BuildTransferRow(clue, ct);
        foreach (var clue in await clues.Where(clue => clue.ParcelKey != null && clue.ParcelKey.StartsWith(keyPrefix)).ToListAsync(ct))
            yield return Row(
                clue,
                new()
                {
                    [Kind] = Answered,
                    [TheirNumber] = clue.ParcelKey![keyPrefix.Length..],
                    [Received] = clue.SentReceivedOn,
                    [Outcome] = await DescribeOutcome(clue, ct),
                },
                attached: null
            );
    }

    private async Task<MatterFields> BuildTransferRow(Clue clue, CancellationToken ct)
    {
        var (sentFiles, withheldCount, bytesLeft) = (new List<StoredFile>(), clue.FileIds.Count, (long)IPartnerRows.MaxAttachedBytes);
        foreach (var file in clue.SourceCode == InformantMasks.FromPublic ? [] : await files.ListUnsealed(clue.FileIds, ct))
            if (file.Size <= bytesLeft)
            {
                sentFiles.Add(file);
                (withheldCount, bytesLeft) = (withheldCount - 1, bytesLeft - file.Size);
            }
        return Row(
            clue,
            new()
            {
                [Kind] = Handed,
                [Letter] = (await db.Papers(clue.Id, ct)).LastOrDefault(paper => paper.Code == "CLUEMOVE")?.Number,
                [Code] = clue.EnterpriseId is { } firm ? (await sources.FindEnterprise(firm, ct))?.CreditCode : null,
                [Place] = clue.Place,
                [Longitude] = clue.Longitude,
                [Latitude] = clue.Latitude,
                [Element] = law.Sources(db.Today).DescribeElement(clue.Element),
                [Found] = BeijingTime.DayOf(clue.FoundAt),
                [Content] = clue.Content,
                [Findings] = await informants.MaskInformants(clue, clue.Findings, ct),
                [Reason] = await informants.MaskInformants(clue, clue.Opinion, ct),
                [Due] = clue.TransferOutcomeBy,
                [Attached] = string.Join(
                    '、',
                    sentFiles.Select(file => file.Name).Concat(withheldCount > 0 ? [$"另有{withheldCount}个过大或涉及举报人，未附上"] : [])
                ),
            },
            sentFiles.ConvertAll(file => new AttachedFile(file.Id, file.Size))
        );
    }

    private async Task<string> DescribeOutcome(Clue clue, CancellationToken ct)
    {
        string?[] parts =
        [
            clue.FilingDone is null ? null : $"线索{clue.Number}{clue.State.InChinese()}",
            await informants.MaskInformants(clue, clue.Reply, ct),
        ];
        return string.Join('：', parts.OfType<string>());
    }

    private static MatterFields Row(Clue clue, Dictionary<string, object?> cells, IReadOnlyList<AttachedFile>? attached)
    {
        (cells[Number], cells[Target]) = (clue.Number, clue.Target);
        return new(
            new(clue.Id, clue.Division, clue.Number, $"/clues/{clue.Id}", Permission.TriageClues, []) { Files = attached },
            clue.Target,
            cells.GetValueOrDefault
        );
    }
}
