namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>A certificate lets somebody go on a visit, but only an officer's post lets him write its record.</summary>
internal static class RecordWriters
{
    public const string NoPostMessage = "没有“执法人员”岗位，不能制作笔录";

    /// <summary>Ids of the people who have posts but none that may inspect. People without an account are not included.</summary>
    public static async Task<HashSet<string>> ListUnableToWrite(this IPostHolders holders, CancellationToken ct) =>
        [.. (await holders.ListHolders(Permission.ReadPeople, ct)).Keys.Except((await holders.ListHolders(Permission.Inspect, ct)).Keys)];
}
