using Qingjian.Matters.Mobile.Phones;

namespace Qingjian.Matters.Mobile.Notebooks;

/// <summary>Announces a file that was half stored when the phone's key was lost, and that no note can announce any more. Its parts then come as those of
/// any file. Announcing it again changes nothing.</summary>
internal static class TakeRemnant
{
    private const int MaxFiles = 20_000,
        MaxAboutBytes = 4096;

    /// <param name="About">What the phone knew of the file before storing its first byte, sealed for the place <c>notebook:file:about</c>.</param>
    /// <param name="Parts">The number of parts that were stored.</param>
    internal sealed record Request(byte[] About, int Parts);

    public static void Map(RouteGroupBuilder books) =>
        books.MapPut("/{id}/files/{file}/remnant", Handle).Requires(Permission.RegisterClues).WithSummary("登记手机密钥丢失时残留的文件");

    private static async Task<Refusal?> Handle(string id, string file, Request request, MattersDb db, Intake intake, CancellationToken ct)
    {
        if (await intake.Find(id, ct) is not { } book || !OpenNotebook.IsId(file))
            return Refusal.NotFound;
        var parsed = await ParsedNotebook.Load(db, book, ct);
        if (parsed.Files.ContainsKey(file))
            return null;
        if (parsed.Notes is [.., { Closed: true }] || parsed.Files.Count >= MaxFiles)
            return Refusal.Of("notebook-closed", "该记录已经结束，不能再添加文件。请保留手机中的数据，并联系系统管理员。");
        using var key = await intake.UnwrapKey(book, ct);
        if (
            request.Parts is < 1 or > TakeNotes.MaxParts
            || PhoneSeal.Open(key, request.About, $"{id}:{file}:about") is not { Length: <= MaxAboutBytes } about
            || Remnant.TryParse(Encoding.UTF8.GetString(about)) is not { } remnant
        )
            return Refusal.Of("remnant-damaged", "该文件在手机中已损坏，无法读取。请在相册中查找原文件。");
        db.Add(
            new NotebookFile
            {
                NotebookId = id,
                FileId = file,
                Sha256 = "",
                Parts = request.Parts,
                Remnant = remnant,
            }
        );
        await db.Commit(new AuditRecord("notebook.remnant", "notebook", id, $"{book.DescribeForInbox().Title} 报来存到一半的{remnant.Medium.InChinese()}"), ct);
        return null;
    }
}
