using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Devices.Samplers;

/// <summary>登记、修改自动采样器.</summary>
internal sealed class RegisterSampler(MonitoringDb db, ISources sources, IStations stations, LiveSignals live)
{
    /// <param name="OutletId">Outlet of waste water; cannot be changed later.</param>
    /// <param name="Mn">Logger to which the sampler is connected.</param>
    /// <param name="Name">Name shown.</param>
    /// <param name="Bottles">1 to 99.</param>
    /// <param name="VolumeMl">Of one bottle, 50 to 5000.</param>
    /// <param name="Automatic">Whether a verdict fills a bottle by itself.</param>
    /// <param name="Version">Version the page showed; 0 for a new one.</param>
    internal sealed record Form(string OutletId, string Mn, string Name, int Bottles, int VolumeMl, bool Automatic, long Version = 0) : IRequest;

    public static void Map(RouteGroupBuilder samplers)
    {
        samplers
            .MapPost("/", async Task<Outcome<string>> (Form form, RegisterSampler act, CancellationToken ct) => (await act.Create(form, ct)))
            .Requires(Permission.EditSources)
            .WithSummary("登记自动采样器");
        samplers.MapPut("/{id}", Change).Requires(Permission.EditSources).WithSummary("修改自动采样器");
    }

    /// <summary>Registers a sampler and returns its id.</summary>
    public async Task<Outcome<string>> Create(Form form, CancellationToken ct)
    {
        if (await sources.FindOutlet(form.OutletId, ct) is not { Medium: Medium.Water } outlet)
            return Refusal.OfField("sampler-outlet", "outletId", "请选择辖区内的废水排放口，自动采样器只用于废水。");
        if (Validate(form) is { } fault)
            return fault;
        if (stations.Find(form.Mn) is not { } station || !station.Bindings.Any(binding => binding.OutletId == outlet.Id))
            return Refusal.OfField("sampler-logger", "mn", "该MN的数采仪未绑定该排放口，请填写连接采样器的数采仪。");
        if (await db.Set<Sampler>().AnyAsync(each => each.Mn == station.Mn, ct))
            return Refusal.OfField("sampler-twice", "mn", "该数采仪已登记过采样器，一台数采仪只能控制一台采样器。");
        var sampler = new Sampler
        {
            Id = NewId.Make(),
            EnterpriseId = outlet.EnterpriseId,
            EnterpriseName = outlet.EnterpriseName,
            Division = outlet.Division,
            OutletId = outlet.Id,
            OutletName = $"{outlet.Code} {outlet.Name}",
            Mn = station.Mn,
            Name = form.Name.Trim(),
            Bottles = form.Bottles,
            VolumeMl = form.VolumeMl,
            Automatic = form.Automatic,
            CreatedAt = db.Now,
        };
        db.Add(sampler);
        await db.Commit(
            new AuditRecord("sampler.register", "sampler", sampler.Id, $"登记自动采样器：{sampler.EnterpriseName} {sampler.OutletName}").AddEvidence(
                "config",
                sampler
            ),
            ct
        );
        live.Raise("samplers");
        return sampler.Id;
    }

    private static Refusal? Validate(Form form)
    {
        if (string.IsNullOrWhiteSpace(form.Name) || form.Name.Trim().Length > 60)
            return Refusal.OfField("sampler-name", "name", "请填写采样器名称，不超过60个字。");
        if (form.Bottles is < 1 or > 99)
            return Refusal.OfField("sampler-bottles", "bottles", "留样瓶数应在1至99之间。");
        return form.VolumeMl is < 50 or > 5000 ? Refusal.OfField("sampler-volume", "volumeMl", "每瓶容量应在50至5000毫升之间。") : null;
    }

    [Signals("samplers")]
    private static async Task<Refusal?> Change([ById<MonitoringDb>(ChecksVersion = true)] Sampler sampler, Form form, MonitoringDb db, CancellationToken ct)
    {
        if (Validate(form) is { } fault)
            return fault;
        (sampler.Name, sampler.Bottles, sampler.VolumeMl, sampler.Automatic) = (form.Name.Trim(), form.Bottles, form.VolumeMl, form.Automatic);
        await db.Commit(
            new AuditRecord("sampler.change", "sampler", sampler.Id, $"修改自动采样器：{sampler.EnterpriseName} {sampler.OutletName}").AddEvidence(
                "config",
                sampler
            ),
            ct
        );
        return null;
    }
}
