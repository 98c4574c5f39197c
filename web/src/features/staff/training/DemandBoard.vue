<script setup lang="ts">
import { computed, reactive, ref, shallowRef } from 'vue'
import { get } from '@/api/client'
import type { RowOf, Schemas } from '@/api/served'
import { words } from '@/api/words'
import PageTitle from '@/frame/PageTitle.vue'
import { colourOf } from '@/ui/chart/plots'
import LoadState from '@/ui/LoadState.vue'
import EmptyState from '@/ui/EmptyState.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayName, plainText } from '@/ui/format'
import PlanForm from './PlanForm.vue'

const load = useLoad(() => get('/api/training-orders/demand'))
useLive('training-orders', () => void load.reload())
const maxPeople = computed(() => load.data.value?.[0]?.people ?? 1)
// A unit has one colour in all bars.
const units = computed(() => [...new Set(load.data.value?.flatMap(course => course.orders.map(order => order.unit)))])
const colour = (unit: string) => colourOf(units.value.indexOf(unit))

const leftOut = reactive<Record<string, boolean>>({})
const chosenOrders = (course: Schemas['GatherDemandWanted']) => course.orders.filter(order => !leftOut[order.id])
const [isPlanOpen, plannedOrders] = [ref(false), shallowRef<RowOf<'/api/training-orders'>[]>([])]
function openPlan(course: Schemas['GatherDemandWanted']) { [plannedOrders.value, isPlanOpen.value] = [chosenOrders(course), true] }
</script>

<template>
  <div class="demand">
    <PageTitle />
    <LoadState v-slot="{ data }" :load="load">
      <EmptyState v-if="!data.length" kind="empty" title="暂无等待安排的点单" detail="各单位点单本单位开设的课程后，在此按课程汇总，一个班可同时满足多个单位。" />
      <section v-for="course in data" :key="course.courseId" class="card gap-above">
        <header>
          <h2 class="grow"><RouterLink :to="`/courses/${course.courseId}`">{{ plainText(course.title) }}</RouterLink></h2>
          <p><b>{{ course.people }}</b> 人，{{ course.orders.length }} 份点单</p>
          <el-button type="primary" :disabled="!chosenOrders(course).length" @click="openPlan(course)">安排培训</el-button>
        </header>
        <div class="bar" aria-hidden="true">
          <i v-for="order in course.orders" :key="order.id" :class="{ out: leftOut[order.id] }"
            :style="{ width: `${order.people / maxPeople * 100}%`, background: colour(order.unit) }" />
        </div>
        <ul class="unmarked">
          <li v-for="order in course.orders" :key="order.id">
            <el-checkbox :model-value="!leftOut[order.id]" @update:model-value="on => { leftOut[order.id] = !on }">
              <i class="dot" :style="{ background: colour(order.unit) }" />{{ plainText(order.unit) }}
            </el-checkbox>
            <RouterLink :to="`/training-orders/${order.id}`">{{ order.people }} 人</RouterLink>
            <span>{{ words.TrainingManner[order.manner].word }}，希望在{{ dayName(order.wishedBy) }}之前</span>
            <span class="hint">{{ plainText(order.note) }}</span>
          </li>
        </ul>
      </section>
    </LoadState>
    <PlanForm v-model:open="isPlanOpen" :orders="plannedOrders" />
  </div>
</template>

<style scoped>
header, li { display: flex; flex-wrap: wrap; align-items: center; gap: 0 var(--gap-4); }
b { font-size: var(--text-figure); }
.bar { display: flex; gap: 2px; height: 18px; margin: var(--gap-2) 0; }
.out { opacity: .2; }
.el-checkbox { min-width: 150px; margin: 0; }
.dot { display: inline-block; width: 10px; height: 10px; margin-right: var(--gap-2); }
</style>
