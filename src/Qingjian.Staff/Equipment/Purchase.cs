namespace Qingjian.Staff.Equipment;

/// <summary>Validates the day and price of a purchase. An unknown price stays empty, because zero would lower the estimated cost of a gap.</summary>
internal static class Purchase
{
    public const int FirstYear = 1980;
    public const decimal MaxPrice = 100_000_000;

    public static Refusal? Validate(DateOnly? boughtOn, Money? price, DateOnly today) =>
        boughtOn > today || boughtOn?.Year < FirstYear
            ? Refusal.OfField("equipment-bought", "boughtOn", "购置日期在今天以后，或年份不正确，请核对。")
            : Validate(price);

    public static Refusal? Validate(Money? price) =>
        price?.Yuan is < 0.01m or > MaxPrice ? Refusal.OfField("equipment-price", "price", "单价按元填写，应大于0、不超过1亿元；不详可留空。") : null;
}
