using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Matters.Mobile.Packs;
using Qingjian.Matters.Mobile.Phones;
using Qingjian.Matters.Mobile.Sightings;

namespace Qingjian.Matters.Mobile.Notebooks;

/// <summary>A phone names a notebook and learns how much of it has arrived. Every upload begins with this call; the first call also creates the
/// notebook.</summary>
internal static class OpenNotebook
{
    private const string SightingSealPrefix = "found:";

    private sealed record Purpose(FieldOrder Order, string Division, string Target);

    /// <param name="Order">From the pack, with the installation's signature. Without a task: the id of the notebook that writes, and as its seal that id
    /// prefixed with <c>found:</c>.</param>
    /// <param name="Key">The notebook's AES-256 key, wrapped for the installation, base64.</param>
    /// <param name="Signature">The phone's, on id, writes, the order's seal and key, joined by line feeds.</param>
    internal sealed record Cover(string PhoneId, bool Writes, string Order, string OrderSeal, string Key, string Signature);

    public static void Map(RouteGroupBuilder books) => books.MapPut("/{id}", Handle).Requires(Permission.RegisterClues).WithSummary("手机建立现场记录");

    /// <summary>Whether a text is an id as phones make them.</summary>
    public static bool IsId(string text) => text.Length == 32 && text.All(char.IsAsciiHexDigitLower);

    private static async Task<Outcome<Intake.NotebookStatus>> Handle(
        string id,
        Cover cover,
        MattersDb db,
        Intake intake,
        InstallationKeys keys,
        IPostHolders holders,
        Workflow<Notebook> workflow,
        CancellationToken ct
    )
    {
        if (await intake.Find(id, ct) is { } existingBook)
            return existingBook.WrappedKey == cover.Key
                ? await intake.BuildStatus(existingBook, await intake.BeginRecord(existingBook, ct), ct)
                : RefuseInvalidCover();
        var phone = await db.Set<Phone>().AsNoTracking().FirstOrDefaultAsync(each => each.Id == cover.PhoneId, ct);
        if (phone is null || !Intake.MayCarry(db.Caller, phone.PersonId) || await db.Set<Notebook>().IgnoreQueryFilters().AnyAsync(book => book.Id == id, ct))
            return Refusal
                .Of("phone-unknown", "该记录并非来自您登记的手机。请用本人的账号登录，或导出后交给派发任务的负责人。")
                .WithStatus(StatusCodes.Status404NotFound);
        var (owner, name) = await phone.FindOwner(holders, ct);
        var installation = await keys.Get(ct);
        var wrapped = new byte[cover.Key.Length];
        if (
            !IsId(id)
            || !phone.HasSigned($"{id}\n{(cover.Writes ? "writes" : "assists")}\n{cover.OrderSeal}\n{cover.Key}", cover.Signature)
            || !Convert.TryFromBase64String(cover.Key, wrapped, out var length)
            || installation.Unwrap(wrapped[..length]) is not { Length: 32 }
            || await (
                cover.OrderSeal == $"{SightingSealPrefix}{cover.Order}"
                    ? ResolveSighting(id, cover, phone, owner, db, ct)
                    : ResolveOrder(cover, owner, installation, db, ct)
            )
                is not { } purpose
        )
            return RefuseInvalidCover();

        var book = new Notebook
        {
            Id = id,
            Division = purpose.Division.StartsWith(DivisionScope.Prefix(phone.Division), StringComparison.Ordinal) ? purpose.Division : phone.Division,
            TaskId = purpose.Order.TaskId,
            Target = purpose.Target,
            PhoneId = phone.Id,
            PersonId = owner,
            PersonName = name,
            Writes = cover.Writes,
            Sent = purpose.Order,
            WrappedKey = cover.Key,
            FirstHeardAt = db.Now,
            HeardAt = db.Now,
            Head = id,
        };
        var historyText = db.Caller.Is(phone.PersonId) ? $"{name}的手机开始传来记录" : $"从导出文件收入{name}手机上的记录";
        await workflow.Commit(book, workflow.BeginCreate(book, "open", historyText, ct).AddEvidenceDetail(cover));
        return await intake.BuildStatus(book, hindrance: null, ct);
    }

    // The installation's signature proves that the officer was sent there, wherever the task has gone since.
    private static async Task<Purpose?> ResolveOrder(Cover cover, string owner, InstallationKeys.Pair installation, MattersDb db, CancellationToken ct) =>
        db.Caller.May(Permission.HandleTasks)
        && installation.HasSigned(cover.Order, cover.OrderSeal)
        && cover.Order.StartsWith('{')
        && JsonSerializer.Deserialize<FieldOrder>(cover.Order, SignedSheet.ReadOptions) is { } order
        && order.Crew.Any(member => member.PersonId == owner)
        && await db.Tasks.IgnoreQueryFilters().AsNoTracking().FirstOrDefaultAsync(task => task.Id == order.TaskId, ct) is { } purpose
            ? new(order, purpose.Division, purpose.Target)
            : null;

    // The second phone may be the first to find a network. It knows the id of the other's notebook only from that phone's screen.
    private static async Task<Purpose?> ResolveSighting(string id, Cover cover, Phone phone, string owner, MattersDb db, CancellationToken ct)
    {
        if (!IsId(cover.Order) || cover.Writes != (cover.Order == id))
            return null;
        var sighting = await db.Set<Sighting>().IgnoreQueryFilters().AsNoTracking().FirstOrDefaultAsync(each => each.NotebookId == cover.Order, ct);
        return cover.Writes || (db.Caller.May(Permission.HandleTasks) && (sighting is null || sighting.SecondId == owner))
            ? new(
                new(Notebook.DeriveTaskId(cover.Order), [], db.Today, ChecklistSha256: null, FormSha256: null),
                sighting?.Division ?? phone.Division,
                sighting?.Target ?? "现场发现"
            )
            : null;
    }

    private static Refusal RefuseInvalidCover() =>
        Refusal.Of("notebook-unfit", "该记录的签名或密钥与本系统不一致，未予接收。请保留手机中的数据，并联系系统管理员。");
}
