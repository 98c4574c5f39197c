<script setup lang="ts">
import RequestButton from '@/ui/RequestButton.vue'
import { isoText } from '@/ui/format'
import { usePeople } from './people'

/** Begins a joint session and opens its record. Placed beside a task or an emergency, the button links the session to that task or emergency. */
const props = defineProps<{ about?: { taskId?: string, emergencyId?: string }, topic?: string, size?: 'small' }>()
const { attendees, reload } = usePeople(false)

// The default time is a minute ago, because this machine's clock may be ahead of the server's.
const initial = () => ({ topic: props.topic?.slice(0, 100), heldAt: isoText(Date.now() - 60_000), place: '指挥中心' })
</script>

<template>
  <RequestButton path="/api/joint-sessions" word="发起会商" verb="开始记录" permission="triageClues" :size="size" next="您是主持人，请继续记录发言和议定事项。"
    :initial="initial" :overrides="{ people: attendees, enterpriseId: about ? null : {} }" :order="['topic', 'enterpriseId']" :extra-body="about"
    opens="/joint-sessions"
    @open="reload" />
</template>
