using Qingjian.Cases.Ordinary.Approving;

namespace Qingjian.Cases.Transfers;

/// <summary>A case, or part of one, that goes to another authority, with its enclosures and replies.</summary>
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

    /// <summary>Before the delivery, the items that the officers added to those of the case file; afterwards, everything that was handed over.</summary>
    public IReadOnlyList<Enclosure> Enclosures { get; set; } = [];

    /// <summary>Whether the other authority has the case, so that the agency may end its own (办法30 art 77 item 5).</summary>
    public virtual bool IsTakenOver() => false;

    public override IEnumerable<Enclosure> ListEnclosures() => Enclosures.Concat(base.ListEnclosures());

    public override IEnumerable<ItemMaterial> Shows(FileMaterial material) =>
        material == FileMaterial.Evidence
            ? Enclosures.Where(each => each.Kind == EnclosureKind.Upload).Select(each => new ItemMaterial(each.Name, FileId: each.Id))
            : [];

    protected InboxSummary DescribeForInbox(string type, string kind, string state, IEnumerable<InboxEntry> entries) =>
        new(type, kind, $"{(Number.Length > 0 ? Number : CaseNumber)} {PartyName}", Sender, state, $"/{type}s/{Id}", [.. entries]) { Group = WorkGroup.Cases };

    /// <summary>An inbox entry for the authority that received the transfer. The officers see it too, because the answer may come on paper.</summary>
    protected IEnumerable<InboxEntry> EntriesForOutside(Role role, string step) =>
        [
            new(step, ActedAt)
            {
                Permission = Permission.ReadTransfers,
                Roles = [role],
                Division = AddressedTo,
                Due = DueAt,
                EscalatesWhenDue = true,
            },
            EntryForOfficers($"等候{(role == Role.Police ? "公安机关" : "检察院")}：{step}") with
            {
                Box = InboxBox.Copied,
            },
        ];
}
