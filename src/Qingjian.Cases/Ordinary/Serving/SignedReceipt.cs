namespace Qingjian.Cases.Ordinary.Serving;

/// <summary>A 送达回证 that was signed on a phone: what it says, and the sheet with its signatures and photos.</summary>
/// <param name="At">When the paper was handed over or left, by the phone's best knowledge of the time.</param>
/// <param name="Receiver">Who took the paper, or refused to.</param>
/// <param name="Relation">In what capacity.</param>
/// <param name="Officers">Names of the two who served it.</param>
/// <param name="Sheet">PNG or JPEG.</param>
/// <param name="RefusalReason">Set where the paper was left (留置送达).</param>
/// <param name="Photos">The number of photos on the sheet that show the paper being left.</param>
internal sealed record SignedReceipt(
    DateTimeOffset At,
    string Place,
    string Receiver,
    string Relation,
    IReadOnlyList<string> Officers,
    byte[] Sheet,
    string? RefusalReason = null,
    string? Witness = null,
    int Photos = 0
)
{
    private const long MaxSheetBytes = 8 << 20;

    /// <summary>Derives the row id for an upload from a phone. It is the same for each retry, and the sender cannot choose it.</summary>
    public static string RowId(string personId, string sentId) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{personId}:{sentId}")))[..32];

    /// <summary>Whether each text is there and has at most so many characters.</summary>
    public static bool AreFilled(int max, params IEnumerable<string?> texts) => texts.All(text => !string.IsNullOrWhiteSpace(text) && text.Length <= max);

    /// <summary>Stores the sheet, or says what the receipt lacks.</summary>
    public async Task<Outcome<StoredFile>> Store(FileStore files, string? number, string division, CancellationToken ct)
    {
        if (At.Year is < 2000 or > 2200 || Officers.Count != 2 || !AreFilled(100, [Receiver, .. Officers]) || !AreFilled(500, Place, Relation))
            return Refusal.Of("receipt-incomplete", "送达回证须有时间、地点、收件人及其身份和两名送达人。请打印回证，在电脑上登记。");
        if (RefusalReason is not null && (!AreFilled(500, RefusalReason) || (Witness is null ? Photos < 1 : !AreFilled(500, Witness))))
            return Refusal.Of("left-unproved", "留置送达须填写拒收理由，并有见证人签名或送达过程的照片。请重新送达。");
        using var content = new MemoryStream(Sheet);
        return await files.Save(
            content,
            $"送达回证 {number}.{(Sheet is [0xFF, ..] ? "jpg" : "png")}",
            division,
            enterpriseId: null,
            MaxSheetBytes,
            CheckIsPicture,
            ct
        );

        static Refusal? CheckIsPicture(string type) =>
            type is "image/png" or "image/jpeg" ? null : Refusal.Of("receipt-sheet", "回证的图片无法打开。请改用纸质回证，在电脑上登记。");
    }
}
