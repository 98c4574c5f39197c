namespace Qingjian.Matters.Permits;

internal enum PermitLack
{
    [Label("许可证已到期")]
    Expired,

    [Label("全行业应持证")]
    Needed,

    [Label("视规模和工艺")]
    Depends,

    [Label("许可信息待补全")]
    Incomplete,
}

/// <summary>A source whose file holds no valid permit although it may need one.</summary>
internal sealed record Unpermitted(PermitFile File, PermitLack Lack, string Why) : PermitQuestion(File.Firm, $"permit{File.ValidTo?.Year}")
{
    public override string Basis => $"{Firm.Industry} {Lack}";
    public override string Facts => $"本局档案中没有经核实的有效排污许可证，登记的行业为{Firm.IndustryName}。{Why}。";
    public override string Request => "请提供排污许可证或排污登记回执；如都没有，请说明生产规模、工艺和排污情况。";
}

/// <summary>What the tables of other systems say about the permits of registered sources.</summary>
internal interface IPermitsElsewhere
{
    /// <summary>The numbers of the permits in an imported list that are valid today, by source.</summary>
    Task<ILookup<string, string>> FindListedPermits(IReadOnlyList<SourceEnterprise> firms, CancellationToken ct);

    /// <summary>The sources that were found to produce without a permit, each with the day on which that was decided; null while it is open.</summary>
    Task<ILookup<string, DateOnly?>> FindProducing(SourceSelection sourceFilter, CancellationToken ct);
}

/// <summary>Compares the industries of sources with the 分类管理名录.</summary>
internal sealed class FindUnpermitted(MattersDb db, PermitFiles files, ISources sources, PermitLaw law, IPermitsElsewhere elsewhere)
{
    public async Task<List<Unpermitted>> ListUnpermitted(SourceSelection sourceFilter, CancellationToken ct)
    {
        var (today, classes, keyUnits) = (db.Today, law.Classes.On(db.Today).Body, await sources.ListKeyUnitIds(ct));
        List<Unpermitted> lacks =
        [
            .. (await files.LoadFiles(sourceFilter, ct)).Where(file => file.Firm.State != EnterpriseState.Closed).Select(FindLack).OfType<Unpermitted>(),
        ];
        if (lacks.Count == 0)
            return [];
        var (listedPermits, producing) = (
            await elsewhere.FindListedPermits(lacks.ConvertAll(each => each.Firm), ct),
            await elsewhere.FindProducing(sourceFilter, ct)
        );
        // If the imported tables show production, the missing permit is a cross-check hit and is decided there. A later expiry is a new question.
        return
        [
            .. lacks
                .Where(each => !producing[each.Firm.Id].Any(decidedOn => !(decidedOn <= each.File.ValidTo)))
                .Select(each =>
                    listedPermits[each.Firm.Id].Min(StringComparer.Ordinal) is { } number
                        ? new(each.File, PermitLack.Incomplete, $"导入的名单中有该单位的有效许可证{number}，请补入档案")
                        : each
                )
                .OrderBy(each => each.Lack),
        ];

        Unpermitted? FindLack(PermitFile file)
        {
            if (file.HasDuties)
                return file.ValidTo < today ? new(file, PermitLack.Expired, $"档案中的许可证已于{BeijingTime.InChinese(file.ValidTo.Value)}到期") : null;
            if (file.Entry is null && (file.SelfReported || !string.IsNullOrEmpty(file.Number)))
                return new(file, PermitLack.Incomplete, file.SelfReported ? "许可信息由企业自行填报，尚未核实" : "档案中只有编号，没有管理类别和有效期");
            var item = classes.FindItem(file.Firm.Industry);
            if (item is { Condition: null })
                return new(
                    file,
                    PermitLack.Needed,
                    $"排污许可分类管理名录第{item.Number}类：该行业应当持证{(file.Entry is null ? "" : "，但档案中为登记管理")}"
                );
            // Being a key unit is by itself a reason for a permit in many industries, so having registered does not settle it.
            return file.Entry is not null && !keyUnits.Contains(file.Firm.Id) ? null
                : item is not null ? new(file, PermitLack.Depends, $"排污许可分类管理名录第{item.Number}类的持证范围：{item.Condition}")
                : keyUnits.Contains(file.Firm.Id) ? new(file, PermitLack.Depends, classes.KeyUnits)
                : null;
        }
    }
}
