namespace Qingjian.Staff.Practice.Bases;

internal static class BookingStateMachine
{
    public static readonly StateMachine<BaseBooking, BaseBookingState> Table = new StateMachine<BaseBooking, BaseBookingState>(
        "base-booking",
        "基地预约"
    ).UserAction<CancelBooking, ReasonRequest>(
        "cancel",
        "取消预约",
        Permission.KeepStaffFiles,
        Transition.From(BaseBookingState.Booked).To(BaseBookingState.Cancelled)
    );
}
