using static Qingjian.Platform.Lives.Way;

namespace Qingjian.Matters.Inquiry.OffSite;

internal static class RemoteLife
{
    public static readonly Life<RemoteCheck, RemoteState> Table = new Life<RemoteCheck, RemoteState>("remote-check", "非现场检查").UserAction<
        ConcludeRemote,
        ConcludeRemote.Request
    >("conclude", "作出结论", Permission.Inspect, From(RemoteState.Looking).To(RemoteState.Clean).Or(RemoteState.Suspect));

    public static readonly Life<MaterialRequest, MaterialState> Materials = new Life<MaterialRequest, MaterialState>("material-request", "调取材料")
        .UserAction<GiveMaterial, GiveMaterial.Request>("give", "提交材料", Permission.AnswerOrders, From(MaterialState.Asked).To(MaterialState.Given))
        .UserAction<ReasonRequest>("withdraw", "撤回", Permission.CheckOrders, From(MaterialState.Asked).To(MaterialState.Withdrawn));
}
