using Qingjian.Staff.Training;

namespace Qingjian.Staff.Practice.Bases;

/// <summary>登记基地.</summary>
internal static class OpenBase
{
    internal sealed record Request(
        [FormField("类别")] TrainingBaseKind Kind,
        [FormField("名称", MaxLength = 60)] string Name,
        [FormField("地址", MaxLength = 100)] string Address,
        [FormField("容量（人）", Hint = "同一个半天最多接待的人数。")] int Seats,
        [FormField("实训项目", Optional = true, MaxLength = 500)] string? About = null
    );

    internal sealed record Opened(string Id);

    public static async Task<Outcome<Opened>> Handle(Request request, StaffDb db, IDivisions divisions, Workflow<TrainingBase> workflow, CancellationToken ct)
    {
        if ((FormFields.Validate(request) ?? TrainingBase.CheckSeats(request.Seats)) is { } fault)
            return fault;
        var name = UserInput.Line(request.Name);
        if (await db.Set<TrainingBase>().AnyAsync(each => each.Name == name, ct))
            return Refusal.OfField("base-known", "name", "已经有同名的基地，请打开后修改，或更换名称。");
        var site = new TrainingBase
        {
            Id = NewId.Make(),
            Division = db.Caller.DivisionCode,
            Guests = Centre.BuildAudience(db.Caller.DivisionCode, divisions),
            Kind = request.Kind,
            Name = name,
            Address = UserInput.Line(request.Address),
            Seats = request.Seats,
            About = UserInput.Text(request.About),
        };
        await workflow.Commit(site, workflow.BeginCreate(site, "open", "登记基地", ct));
        return new Opened(site.Id);
    }
}
