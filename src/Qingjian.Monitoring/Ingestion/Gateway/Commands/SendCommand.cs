using Qingjian.Hj212;
using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Ingestion.Gateway.Commands;

/// <summary>下发命令: lists the available commands and sends one.</summary>
internal static class SendCommand
{
    internal sealed record Request(int Command, IReadOnlyDictionary<string, string?> Fields);

    /// <param name="Group">What it is for, in Chinese.</param>
    internal sealed record CommandForm(int Command, string Name, string Group, string Kind, int Since, IReadOnlyList<CommandInput> Inputs);

    /// <param name="Name">Name on the wire; a <c>*</c> before the dash stands for a code.</param>
    /// <param name="Type">text, number, digits, time, clock or flag.</param>
    internal sealed record CommandInput(string Name, string Label, string Type, bool Optional, int? Low, int? High, string Unit);

    public static void Map(IEndpointRouteBuilder app)
    {
        app.MapGroup("/api").MapGet("/commands", List).Requires(Permission.SendCommands).WithTags("commands").WithSummary("可向数采仪下发的指令");
        app.MapGroup("/api").MapPost("/links/{id}/commands", Send).Requires(Permission.SendCommands).WithTags("commands").WithSummary("向数采仪下发指令");
    }

    private static Ok<IReadOnlyList<CommandForm>> List() =>
        TypedResults.Ok<IReadOnlyList<CommandForm>>([
            .. Hj212.Commands.Current.Where(command => command.GoesDown && command.Kind != CommandKind.Interaction).Select(ToForm),
        ]);

    private static CommandForm ToForm(Command command) =>
        new(
            command.Cn,
            command.NameZh,
            GroupOf(command.Cn),
            command.Kind == CommandKind.Notify ? "通知" : "请求",
            command.Since,
            [.. command.Fields.Select(ToInput)]
        );

    private static CommandInput ToInput(CommandField field)
    {
        var term = field.PerCode ? Terms.Default.Suffix(field.Name) : Terms.Default.Field(field.Name);
        var name = field.PerCode ? $"{(field.Code.Length > 0 ? field.Code : "*")}-{field.Name}" : field.Name;
        return new CommandInput(
            name,
            term?.NameZh ?? field.Name,
            (term?.Kind ?? ValueKind.Text).ToString().ToLowerInvariant(),
            field.Optional,
            term?.Low,
            term?.High,
            term?.Unit ?? ""
        );
    }

    private static string GroupOf(int command) =>
        command switch
        {
            1011 or 1012 => "时钟",
            >= 1061 and <= 1064 => "上报间隔",
            < 2000 => "初始化与参数",
            2011 or 2012 or 2021 or 2022 => "实时数据",
            < 3000 => "历史数据",
            >= 3011 and <= 3018 or 3022 or 3024 => "采样与校准",
            _ => "现场端信息",
        };

    private static async Task<Outcome<string>> Send(
        string id,
        Request request,
        VisibleStations stations,
        IStationCommands commands,
        CallerContext caller,
        CancellationToken ct
    )
    {
        if (stations.Find(id) is not { } station)
            return Refusal.NotFound;
        // A null is a field left blank: the command may go to another program, which expects none.
        var fields = request.Fields.ToDictionary(field => field.Key, field => field.Value ?? "");
        var outcome = await commands.Send(station.Mn, request.Command, fields, caller.Current, ct);
        return outcome;
    }
}
