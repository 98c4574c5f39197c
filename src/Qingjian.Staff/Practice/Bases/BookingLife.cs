namespace Qingjian.Staff.Practice.Bases;

internal static class BookingLife
{
    public static readonly Life<BaseBooking, BaseBookingState> Table = new Life<BaseBooking, BaseBookingState>("base-booking", "基地预约").UserAction<
        CancelBooking,
        ReasonRequest
    >("cancel", "取消预约", Permission.KeepStaffFiles, Way.From(BaseBookingState.Booked).To(BaseBookingState.Cancelled));
}
