<script setup lang="ts">
import RequestButton from '@/ui/RequestButton.vue'
import LoadState from '@/ui/LoadState.vue'
import type { Load } from '@/ui/useLoad'
import { plainText, shortText } from '@/ui/format'
import { peopleOf, type Now } from './duty'

/** Who is on duty now, and the handover from one shift to the next. */
defineProps<{ load: Load<Now> }>()
const emit = defineEmits<{ changed: [] }>()
</script>

<template>
  <aside class="card in-column">
    <h2>当前值班</h2>
    <LoadState :load="load" :rows="3">
      <template #default="{ data }">
        <p v-if="data.shifts.length === 0" class="hint">当前无排班。<RouterLink to="/duty/roster">去排班 ›</RouterLink></p>
        <dl v-for="shift in data.shifts" :key="shift.id">
          <dt class="small-text">{{ plainText(shift.organisationName) }} · {{ shift.name }}</dt>
          <dd class="in-row to-ends gap-below"><b>{{ plainText(peopleOf(shift)) }}</b><span class="hint">至 {{ shortText(shift.toAt) }}</span></dd>
        </dl>
        <template v-if="data.next.length">
          <h3>下一班</h3>
          <p v-for="shift in data.next" :key="shift.id" class="hint">
            {{ plainText(shift.organisationName) }} {{ shift.name }}：{{ plainText(peopleOf(shift)) }}（{{ shortText(shift.fromAt) }} 起）
          </p>
        </template>
        <section v-if="data.waiting" class="waiting box-caution">
          <h3>待您接班</h3>
          <p>{{ plainText(data.waiting.givenBy) }}（{{ data.waiting.shiftName }}）：{{ plainText(data.waiting.note) }}</p>
          <p class="hint">处置报警 {{ data.waiting.handled }} 条，移交 {{ data.waiting.openItems.length }} 项</p>
          <ul class="bulleted gap-around">
            <li v-for="(item, at) in data.waiting.openItems.slice(0, 8)" :key="at">
              <RouterLink :to="item.path">{{ item.kind }}：{{ plainText(item.title) }}</RouterLink>
            </li>
          </ul>
          <RequestButton :path="`/api/duty/handovers/${data.waiting.id}/take`" word="签收接班" verb="签名接班" success="已接班"
            :extra-body="{ version: data.waiting.version }" @done="emit('changed')" />
        </section>
        <p class="acts in-row-wide">
          <RequestButton v-if="data.mine" path="/api/duty/handovers" word="交班" verb="签名交班" secondary next="未处置的报警和逾期督办自动列入移交事项。"
            success="已交班，等待接班人签收" :extra-body="{ shiftId: data.mine.id }" @done="emit('changed')" />
          <RouterLink to="/duty/roster">值班表 ›</RouterLink>
          <RouterLink to="/duty/handovers">交接班记录 ›</RouterLink>
        </p>
      </template>
    </LoadState>
  </aside>
</template>
