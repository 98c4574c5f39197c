namespace Qingjian.Cases.Guide;

internal static class ListRehearsals
{
    internal sealed record Row(string Id, string Division, string Title, RehearsalState State, string BegunBy, DateTimeOffset BegunAt);

    public static readonly ListDefinition<Rehearsal, Row> Definition = new("演练", Permission.ReadSettings, each => each.BegunAt)
    {
        ["title"] = new("演练", 40),
        ["state"] = new("走到"),
        ["begunBy"] = new("发起人"),
        ["begunAt"] = new("开始"),
    };
}
