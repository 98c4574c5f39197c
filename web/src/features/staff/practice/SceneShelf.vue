<script setup lang="ts">
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import { call, get } from '@/api/client'
import { words } from '@/api/words'
import PageTitle from '@/frame/PageTitle.vue'
import RequestButton from '@/ui/RequestButton.vue'
import LoadState from '@/ui/LoadState.vue'
import { perform } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'

const router = useRouter()
const load = useLoad(() => get('/api/scenes'))
useLive(['scenes', 'scene-runs', 'base-bookings'], () => void load.reload())
const bookingId = ref<string>()

async function startRun(sceneId: string) {
  const run = await perform(() => call('POST', '/api/scene-runs', { sceneId, bookingId: bookingId.value }))
  if (run) await router.push(`/scene-runs/${run.id}`)
}
</script>

<template>
  <LoadState v-slot="{ data }" :load="load">
    <header>
      <PageTitle />
      <p class="hint">在图上找问题、答题。每个场景首次的得分计入成绩，此后可反复练习。</p>
      <el-select v-if="data.places.length" v-model="bookingId" clearable placeholder="如在基地实训，请选择基地" aria-label="所在的基地">
        <el-option v-for="one in data.places" :key="one.bookingId" :value="one.bookingId" :label="plainText(`${one.baseName}（${one.unit}）`)" />
      </el-select>
      <RequestButton path="/api/scenes" word="用照片制作场景" permission="runTraining" next="下一步在照片上点选热点。" :initial="() => ({ minutes: 15 })"
        @done="made => router.push(`/scenes/${(made as { id: string }).id}`)" />
    </header>
    <div class="shelf">
      <article v-for="{ scene, ...card } in data.cards" :key="scene.id" class="card" :aria-label="scene.title">
        <img :src="`/api/scenes/${scene.id}/pictures/${scene.pictures[0]}`" alt="">
        <h2 class="gap-above">{{ plainText(scene.title) }} <StateTag v-if="scene.state === 'draft'" v-bind="words.SceneState.draft" /></h2>
        <p class="hint">{{ card.spots }} 个点位 · {{ card.faults }} 处隐藏问题 · {{ scene.minutes }} 分钟 · {{ plainText(scene.maker) }}</p>
        <footer>
          <span v-if="card.firstScore === null" class="hint">暂无成绩</span>
          <span v-else>首次 <b>{{ card.firstScore }}</b> 分，最高 <b>{{ card.bestScore }}</b> 分</span>
          <RouterLink v-if="card.kept" :to="`/scenes/${scene.id}`">编辑</RouterLink>
          <el-button v-if="scene.state === 'published'" type="primary" plain @click="startRun(scene.id)">
            {{ card.playing ? '继续' : card.firstScore === null ? '开始' : '再次练习' }}
          </el-button>
        </footer>
      </article>
    </div>
    <p class="hint">标有“清鉴项目自编”的场景是教学示例：企业均为虚构，题目未经主管部门审定，不能作为执法依据。</p>
  </LoadState>
</template>

<style scoped>
header, footer { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-3); }
header p, footer > :first-child { flex: 1 1 auto; }
header .el-select { width: 280px; }
.shelf { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(340px, 100%), 1fr)); gap: var(--gap-3); margin: var(--gap-3) 0; }
article { padding: var(--gap-3); }
img { display: block; width: 100%; height: 190px; border-radius: var(--radius); object-fit: cover; object-position: bottom; }
footer { min-height: 32px; margin-top: var(--gap-1); }
</style>
