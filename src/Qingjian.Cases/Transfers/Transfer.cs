using Qingjian.Cases.Ordinary.Approving;

namespace Qingjian.Cases.Transfers;

/// <summary>A case or a part of it that goes to another authority: what goes along, and what comes back.</summary>
internal abstract class Transfer : Correspondence
{
    /// <summary>What the other authority is told of the case.</summary>
    [FormField("核实情况", MaxLength = 4000)]
    public required string Facts { get; init; }

    /// <summary>Name of the authority; empty until it is known.</summary>
    public string Recipient { get; set; } = "";

    /// <summary>Number of the letter; empty until it went out.</summary>
    public string Number { get; set; } = "";

    public DateTimeOffset? DeliveredAt { get; set; }

    /// <summary>Until the delivery what the officers added to the file's own; from then on everything that was handed over.</summary>
    public IReadOnlyList<Enclosure> Enclosures { get; set; } = [];

    /// <summary>Whether the other authority has the case, so that the agency may end its own (办法30 art 77 item 5).</summary>
    public virtual bool TakenOver() => false;

    public override IEnumerable<Enclosure> Enclosed() => Enclosures.Concat(base.Enclosed());

    public override IEnumerable<ItemMaterial> Shows(FileMaterial material) =>
        material == FileMaterial.Evidence
            ? Enclosures.Where(each => each.Kind == EnclosureKind.Upload).Select(each => new ItemMaterial(each.Name, FileId: each.Id))
            : [];

    protected InboxSummary DescribeForInbox(string type, string kind, string state, IEnumerable<InboxEntry> entries) =>
        new(type, kind, $"{(Number.Length > 0 ? Number : CaseNumber)} {PartyName}", Sender, state, $"/{type}s/{Id}", [.. entries]) { Group = WorkGroup.Cases };

    /// <summary>A turn of the authority that got it. The officers find it too, for its answer may come on paper.</summary>
    protected IEnumerable<InboxEntry> ByOutside(Role role, string step) =>
        [
            new(step, ActedAt)
            {
                Permission = Permission.ReadTransfers,
                Roles = [role],
                Division = AddressedTo,
                Due = DueAt,
                EscalatesWhenDue = true,
            },
            ByOfficers($"等候{(role == Role.Police ? "公安机关" : "检察院")}：{step}") with
            {
                Box = InboxBox.Copied,
            },
        ];
}
