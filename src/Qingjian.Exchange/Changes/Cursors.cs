namespace Qingjian.Exchange.Changes;

/// <summary>How a feed goes on from a cursor, or why it cannot.</summary>
internal static class Cursors
{
    private const int MaxScanned = 5_000;

    /// <summary>Reads the next page of a feed whose entries never expire.</summary>
    /// <param name="after">The reader's cursor.</param>
    /// <param name="end">The cursor of somebody who has read it all.</param>
    /// <param name="readUpTo">Reads the changes between the reader's cursor and the given one.</param>
    public static async Task<Outcome<StablePage<T>>> ReadNextPage<T>(long after, long end, Func<long, Task<IReadOnlyList<T>>> readUpTo)
    {
        if (after < 0 || after > end)
            return RefuseUnknown();
        var cursor = Math.Min(after + MaxScanned, end);
        return new StablePage<T>(await readUpTo(cursor), cursor, cursor < end);
    }

    public static Refusal RefuseExpired() =>
        Refusal
            .Of("cursor-expired", "该游标之后的变更已有一部分不再保留。请重新导出所需的数据，再不带 after 从头读取变更。")
            .WithStatus(StatusCodes.Status410Gone);

    public static Refusal RefuseUnknown() =>
        Refusal
            .Of("cursor-unknown", "本系统未给出过该游标，或数据已从备份恢复。请重新导出所需的数据，再不带 after 从头读取变更。")
            .WithStatus(StatusCodes.Status410Gone);
}
