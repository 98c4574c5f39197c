<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import PageTitle from '@/frame/PageTitle.vue'
import RequestButton from '@/ui/RequestButton.vue'
import RequestForm from '@/ui/RequestForm.vue'
import LoadState from '@/ui/LoadState.vue'
import { showSuccess } from '@/ui/feedback'
import EmptyState from '@/ui/EmptyState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useFollowingLoad } from '@/ui/useLoad'
import { plainText, weekdayOf } from '@/ui/format'

const fortnightOffset = ref(0)
const load = useFollowingLoad(() => get('/api/training-bases', { later: fortnightOffset.value }))
useLive(['training-bases', 'base-bookings'], () => void load.reload())

const halves = ['morning', 'afternoon'] as const
const networkSummary = computed(() => Object.entries(words.TrainingBaseKind)
  .map(([kind, { word }]) => `${load.data.value?.filter(({ base }) => base.kind === kind && base.state === 'open').length ?? 0} 个${word}`).join(' + '))
const [isBookOpen, chosenSlot] = [ref(false), shallowRef<{ base: Schemas['ShowBasesView'], day: string, part: string }>()]
const lookOf = (free: number | null, seats: number) => (free === null ? 'past' : free <= 0 ? 'full' : free < seats ? 'some' : 'free')
</script>

<template>
  <LoadState v-slot="{ data }" :load="load">
    <header>
      <PageTitle />
      <p class="hint">{{ networkSummary }}。格内为剩余名额，单位负责人可点击预约。</p>
      <RouterLink to="/base-bookings">预约记录</RouterLink>
      <span>
        <el-button :disabled="fortnightOffset === 0" @click="fortnightOffset--">前两周</el-button><el-button :disabled="fortnightOffset >= 25"
          @click="fortnightOffset++">后两周</el-button>
      </span>
      <RequestButton path="/api/training-bases" word="登记基地" permission="runTraining" @done="load.reload()" />
    </header>
    <EmptyState v-if="!data.length" kind="empty" title="暂无实训基地" detail="组织培训的单位登记综合基地、自动监控基地和企业基地后，各单位即可在此预约。" />
    <section v-for="{ base, bookable, days } in data" :key="base.id" class="card gap-above" :aria-label="base.name">
      <div class="about">
        <h2><RouterLink :to="`/training-bases/${base.id}`">{{ plainText(base.name) }}</RouterLink></h2>
        <p>
          <StateTag v-bind="base.state === 'open' ? words.TrainingBaseKind[base.kind] : words.TrainingBaseState.closed" /> 容量 {{ base.seats }} 人
        </p>
        <p class="hint">{{ plainText([base.address, base.about].filter(Boolean).join(' · ')) }}</p>
      </div>
      <div v-if="base.state === 'open'" class="days">
        <div><span class="day" /><span v-for="half in halves" :key="half" class="hint">{{ words.BookedPart[half].word }}</span></div>
        <div v-for="one in days" :key="one.day">
          <span class="day">{{ one.day.slice(5) }}<br>周{{ '一二三四五六日'[weekdayOf(one.day) - 1] }}</span>
          <button v-for="half in halves" :key="half" type="button" :class="lookOf(one[half], base.seats)" :disabled="!bookable || !one[half]"
            :aria-label="`${one.day}${words.BookedPart[half].word}，${one[half] === null ? '已过' : `剩余${one[half]}个名额`}`"
            @click="chosenSlot = { base, day: one.day, part: half }; isBookOpen = true">
            {{ one[half] === null ? '已过' : one[half] || '满' }}
          </button>
        </div>
      </div>
    </section>
    <RequestForm v-if="chosenSlot" v-model:open="isBookOpen" path="/api/base-bookings" :title="`预约${chosenSlot.base.name}`" verb="预约" next="如名额充足，即时预约成功。"
      :initial="{ day: chosenSlot.day, part: chosenSlot.part }" :extra-body="{ baseId: chosenSlot.base.id }" @done="showSuccess('已预约'); load.reload()" />
  </LoadState>
</template>

<style scoped>
header, section { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-3); }
header p { flex: 1 1 300px; }
.about { display: grid; flex: 1 1 260px; gap: var(--gap-1); min-width: 0; }
.days { display: grid; flex: 6 1 560px; grid-template-columns: repeat(15, minmax(36px, 1fr)); gap: 3px; min-width: 0; overflow-x: auto; }
.days > div { display: grid; grid-template-rows: 34px 30px 30px; align-items: center; gap: 3px; text-align: center; }
.day { color: var(--ink-2); font-size: 12px; line-height: 1.3; }
.days button { height: 100%; padding: 0; border: 0; border-radius: var(--radius); color: var(--ink); font: inherit; font-size: 13px; }
.days button:enabled { cursor: pointer; }
.days button:enabled:hover { box-shadow: inset 0 0 0 2px var(--accent); }
.free { background: var(--accent-soft); }
.some { background: #f3dfae; }
.full { background: #eebbb4; }
.days .past { background: var(--page); color: var(--ink-3); }
</style>
