<script setup lang="ts">
import { useIntervalFn } from '@vueuse/core'
import { computed, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { useSession } from '@/frame/session'
import { useLoad } from '@/ui/useLoad'
import { findStops, firm } from './stops'

/** The tour of the demo city. It is placed below the page and covers nothing, so that the visitor can read and use each page. */
const tourStep = defineModel<number | null>({ required: true })
const [route, router, session] = [useRoute(), useRouter(), useSession()]

const mayReadCases = session.may('readCases')
const { data: stops, problem, loading, reload } = useLoad(() => findStops(session.may('readPublicity')), mayReadCases)
const step = computed(() => tourStep.value ?? 0)
const stop = computed(() => stops.value?.[step.value])
const isLastStop = computed(() => step.value + 1 === stops.value?.length)

useIntervalFn(() => { if (mayReadCases && !stop.value && !loading.value) void reload() }, 5_000)

// A visitor who loads another page in the middle of the tour stays on that page.
watch(stop, (now, before) => { if (now && (before || step.value === 0)) void router.push(now.path) })
</script>

<template>
  <section class="tour no-print" aria-label="演示导览">
    <p aria-live="polite">
      <template v-if="stop">
        <b>第 {{ step + 1 }} 步，共 {{ stops?.length }} 步：{{ stop.title }}</b>
        {{ stop.text }}
        <a v-if="stop.outside" :href="stop.outside.href" target="_blank" rel="noopener">{{ stop.outside.word }}</a>
        <RouterLink v-if="route.path !== stop.path.split('?')[0]" :to="stop.path">返回该步骤的页面</RouterLink>
      </template>
      <template v-else-if="!mayReadCases">该岗位无权查看案件。请退出登录，在登录页点击“从这里开始”。</template>
      <template v-else-if="problem">{{ problem.title }}</template>
      <template v-else-if="stops">
        <b>未找到{{ firm }}办结的举报</b>
        其他区县的账号无法查看该事项，请在登录页点击“从这里开始”。如首次启动被中途停止，请删除数据目录后重新启动。
      </template>
      <template v-else>正在查找{{ firm }}的举报…</template>
    </p>
    <div class="buttons">
      <el-button text @click="tourStep = null">退出导览</el-button>
      <template v-if="stop">
        <el-button :disabled="step === 0" @click="tourStep = step - 1">上一步</el-button>
        <el-button type="primary" @click="tourStep = isLastStop ? null : step + 1">{{ isLastStop ? '完成' : '下一步' }}</el-button>
      </template>
    </div>
    <div v-if="stop?.picture" class="picture" tabindex="0"><img :src="stop.picture.src" :alt="stop.picture.alt"></div>
  </section>
</template>

<style scoped>
.tour {
  display: flex; flex: none; flex-wrap: wrap; align-items: center; justify-content: flex-end; gap: var(--gap-2) var(--gap-4);
  padding: var(--gap-3) var(--gap-4); border-top: 2px solid var(--accent); background: var(--accent-soft);
}
p { flex: 1 1 320px; margin: 0; line-height: 1.6; }
b { display: block; font-size: 16px; }
a { margin-right: var(--gap-2); text-decoration: underline; }
.buttons { flex: none; }
.picture { flex: 0 0 100%; overflow-x: auto; }
.picture img { display: block; height: 42vh; margin: 0 auto; }
</style>
