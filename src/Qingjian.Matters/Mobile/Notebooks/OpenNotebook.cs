using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Matters.Mobile.Packs;
using Qingjian.Matters.Mobile.Phones;
using Qingjian.Matters.Mobile.Sightings;

namespace Qingjian.Matters.Mobile.Notebooks;

/// <summary>A phone names a notebook and learns how much of it has arrived. Every upload begins with this call; the first call also creates the
/// notebook.</summary>
internal static class OpenNotebook
{
    private const string Found = "found:";

    private sealed record Purpose(FieldOrder Order, string Division, string Target);

    /// <param name="Order">From the pack, with the installation's signature. Without a task: the id of the notebook that writes, and as its seal that id
    /// prefixed with <c>found:</c>.</param>
    /// <param name="Key">The notebook's AES-256 key, wrapped for the installation, base64.</param>
    /// <param name="Signature">The phone's, on id, writes, the order's seal and key, joined by line feeds.</param>
    internal sealed record Cover(string PhoneId, bool Writes, string Order, string OrderSeal, string Key, string Signature);

    public static void Map(RouteGroupBuilder books) => books.MapPut("/{id}", Handle).Requires(Permission.RegisterClues).WithSummary("手机建立现场记录");

    /// <summary>Whether a text is an id as phones make them.</summary>
    public static bool IsId(string text) => text.Length == 32 && text.All(char.IsAsciiHexDigitLower);

    private static async Task<Outcome<Intake.Standing>> Handle(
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
        if (await intake.Find(id, ct) is { } known)
            return known.WrappedKey == cover.Key ? await intake.Of(known, await intake.Arrive(known, ct), ct) : Unfit();
        var phone = await db.Set<Phone>().AsNoTracking().FirstOrDefaultAsync(each => each.Id == cover.PhoneId, ct);
        if (phone is null || !Intake.MayCarry(db.Caller, phone.PersonId) || await db.Set<Notebook>().IgnoreQueryFilters().AnyAsync(book => book.Id == id, ct))
            return Refusal
                .Of("phone-unknown", "这份记录不是您登记的手机记的。请用本人的账号登录，或者导出后交给派发任务的负责人。")
                .WithStatus(StatusCodes.Status404NotFound);
        var (owner, name) = await phone.Owner(holders, ct);
        var installation = await keys.Get(ct);
        var wrapped = new byte[cover.Key.Length];
        if (
            !IsId(id)
            || !phone.Signed($"{id}\n{(cover.Writes ? "writes" : "assists")}\n{cover.OrderSeal}\n{cover.Key}", cover.Signature)
            || !Convert.TryFromBase64String(cover.Key, wrapped, out var length)
            || installation.Unwrap(wrapped[..length]) is not { Length: 32 }
            || await (cover.OrderSeal == $"{Found}{cover.Order}" ? Unsent(id, cover, phone, owner, db, ct) : Sent(cover, owner, installation, db, ct))
                is not { } sent
        )
            return Unfit();

        var book = new Notebook
        {
            Id = id,
            Division = sent.Division.StartsWith(DivisionScope.Prefix(phone.Division), StringComparison.Ordinal) ? sent.Division : phone.Division,
            TaskId = sent.Order.TaskId,
            Target = sent.Target,
            PhoneId = phone.Id,
            PersonId = owner,
            PersonName = name,
            Writes = cover.Writes,
            Sent = sent.Order,
            WrappedKey = cover.Key,
            FirstHeardAt = db.Now,
            HeardAt = db.Now,
            Head = id,
        };
        var line = db.Caller.Is(phone.PersonId) ? $"{name}的手机开始传来记录" : $"从导出文件收入{name}手机上的记录";
        await workflow.Commit(book, workflow.BeginCreate(book, "open", line, ct).AddEvidenceDetail(cover));
        return await intake.Of(book, null, ct);
    }

    // The installation's signature proves that the officer was sent there, wherever the task has gone since.
    private static async Task<Purpose?> Sent(Cover cover, string owner, InstallationKeys.Pair installation, MattersDb db, CancellationToken ct) =>
        db.Caller.May(Permission.HandleTasks)
        && installation.Signed(cover.Order, cover.OrderSeal)
        && cover.Order.StartsWith('{')
        && JsonSerializer.Deserialize<FieldOrder>(cover.Order, SignedSheet.Reading) is { } order
        && order.Crew.Any(member => member.PersonId == owner)
        && await db.Tasks.IgnoreQueryFilters().AsNoTracking().FirstOrDefaultAsync(task => task.Id == order.TaskId, ct) is { } sent
            ? new(order, sent.Division, sent.Target)
            : null;

    // The second phone may be the first to find a network. It knows the id of the other's notebook only from that phone's screen.
    private static async Task<Purpose?> Unsent(string id, Cover cover, Phone phone, string owner, MattersDb db, CancellationToken ct)
    {
        if (!IsId(cover.Order) || cover.Writes != (cover.Order == id))
            return null;
        var known = await db.Set<Sighting>().IgnoreQueryFilters().AsNoTracking().FirstOrDefaultAsync(each => each.NotebookId == cover.Order, ct);
        return cover.Writes || (db.Caller.May(Permission.HandleTasks) && (known is null || known.SecondId == owner))
            ? new(new(Notebook.TaskIdAfter(cover.Order), [], db.Today, null, null), known?.Division ?? phone.Division, known?.Target ?? "现场发现")
            : null;
    }

    private static Refusal Unfit() =>
        Refusal.Of("notebook-unfit", "这份记录的签名或者密钥与本系统对不上，没有收下。请保留手机里的数据，并联系系统管理员。");
}
