using Qingjian.Staff.Standard;

namespace Qingjian.Staff.Library;

/// <summary>Adds, edits and removes items of the library.</summary>
internal sealed class KeepLibrary(StaffDb db, EquipmentLaw law, IDivisions divisions, GuideFiles guideFiles)
{
    public const string Type = "library-item";

    internal sealed record Request(
        [FormField("类别")] LibraryShelf Shelf,
        [FormField("标题", MaxLength = 80)] string Title,
        [FormField("内容", MaxLength = 10_000)] string Text,
        [FormField("装备种类", Optional = true, Example = "可多选")] IReadOnlyList<string> Kinds,
        [FormField("行业", Optional = true, Example = "可多选")] IReadOnlyList<string> Industries,
        [FormField("视频、图片和文档", Optional = true)] IReadOnlyList<string> FileIds,
        long Version = 0
    ) : IRequest;

    internal sealed record Kept(string Id);

    private static Refusal KeptByOthers => Refusal.Of("library-of-others", "该资料由其他单位维护，请联系该单位或上级修改。");

    [Signals("library")]
    public static Task<Outcome<Kept>> Add([Validated] Request request, StaffDb db, KeepLibrary library, CancellationToken ct)
    {
        var item = new LibraryItem
        {
            Id = NewId.Make(),
            KeptBy = db.Caller.DivisionCode,
            ByName = db.Caller.Name,
            At = db.Now,
        };
        return library.SaveItem(db.Add(item).Entity, request, "library.add", "收入", ct);
    }

    [Signals("library")]
    public static async Task<Outcome<Kept>> Rewrite(
        [ById<StaffDb>(ChecksVersion = true)] LibraryItem item,
        [Validated] Request request,
        StaffDb db,
        KeepLibrary library,
        CancellationToken ct
    )
    {
        if (!item.CanBeEditedBy(db.Caller))
            return KeptByOthers;
        return await library.SaveItem(item, request, "library.rewrite", "修改", ct);
    }

    [Signals("library")]
    public static async Task<Refusal?> Remove([ById<StaffDb>] LibraryItem item, StaffDb db, CancellationToken ct)
    {
        if (!item.CanBeEditedBy(db.Caller))
            return KeptByOthers;
        db.Remove(item);
        await db.Commit(new AuditRecord("library.remove", Type, item.Id, $"删除资料《{item.Title}》"), ct);
        return null;
    }

    private async Task<Outcome<Kept>> SaveItem(LibraryItem item, Request request, string auditKind, string actionName, CancellationToken ct)
    {
        if (CheckCodes(request) is { } fault)
            return fault;
        if (!(await guideFiles.ResolveFiles(request.FileIds, item.Files, "fileIds", ct)).Try(out var files, out var why))
            return why;
        (item.Shelf, item.Title, item.Text, item.Files) = (request.Shelf, UserInput.Line(request.Title), UserInput.Text(request.Text), files);
        (item.Kinds, item.Industries) = (NameList.Of(request.Kinds), NameList.Of(request.Industries));
        item.About = NameList.Of([.. request.Kinds.Select(code => law.Now.Find(code)!.Name), .. request.Industries.Select(divisions.IndustryName)]);
        await db.Commit(new AuditRecord(auditKind, Type, item.Id, $"{actionName}{item.Shelf.InChinese()}《{item.Title}》"), ct);
        return new Kept(item.Id);
    }

    private Refusal? CheckCodes(Request request) =>
        request.Kinds.Any(code => law.Now.Find(code) is null) ? Refusal.OfField("library-kind", "kinds", "请从装备标准的种类中选择。")
        : request.Industries.Any(code => code is not { Length: 2 } || divisions.IndustryName(code) == code)
            ? Refusal.OfField("library-industry", "industries", "请从行业大类中选择。")
        : null;
}
