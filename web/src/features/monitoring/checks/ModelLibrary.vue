<script setup lang="ts">
import { computed } from 'vue'
import { useRouter } from 'vue-router'
import { get } from '@/api/client'
import PageTitle from '@/frame/PageTitle.vue'
import { useSession } from '@/frame/session'
import { usePage } from '@/frame/usePage'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'
import CheckVersions from './CheckVersions.vue'
import ModelSketch from './ModelSketch.vue'
import { media, severities, short } from './check'
import { sketches } from './sketches'

const page = usePage()
const [router, session] = [useRouter(), useSession()]
const load = useLoad(() => get('/api/checks/models'))

const families = computed(() => {
  const models = load.data.value ?? []
  return [...new Set(models.map(model => model.family))].map(name => ({ name, models: models.filter(model => model.family === name) }))
})

// The open model's code is stored in the URL, so that a finding can link to it.
const openedModel = computed(() => load.data.value?.find(model => model.code === page.route.query.model))
const showModel = (model?: string) => router.replace({ query: { model } })
</script>

<template>
  <section class="page">
    <PageTitle />
    <p class="hint">说明各模型的核查对象、核查方法及其他可能原因。命中仅为线索，须经人工核实；每日数据按当日适用的版本核查，相同数据得出相同结果。曲线为示意。</p>
    <LoadState :load="load">
      <section v-for="family in families" :key="family.name">
        <h2 class="subheading">{{ family.name }}</h2>
        <div class="models">
          <button v-for="model in family.models" :key="model.code" type="button" class="card" @click="showModel(model.code)">
            <span class="name"><b>{{ model.name }}</b><StateTag v-bind="severities[model.severity]" /></span>
            <ModelSketch v-if="sketches[model.code]" :sketch="sketches[model.code]!" />
            <span>{{ model.means }}</span>
            <span class="hint foot">{{ model.code }} · {{ model.versions[0]!.from }} 起 · 共 {{ model.versions.length }} 版</span>
          </button>
        </div>
      </section>
    </LoadState>
    <el-drawer :model-value="Boolean(openedModel)" :title="openedModel && `${openedModel.name}（${openedModel.code}）`" size="560px"
      @update:model-value="showModel()">
      <div v-if="openedModel" class="model in-column-close">
        <p class="tags">
          <StateTag v-bind="severities[openedModel.severity]" />
          <span class="hint">{{ openedModel.medium ? media[openedModel.medium] : '废气、废水' }} · 权重 {{ short(openedModel.weight) }}</span>
          <RouterLink :to="`/findings?q=${openedModel.code}`">查看该模型的发现</RouterLink>
          <RouterLink v-if="session.may('readReports')" :to="`/model-tuning?along=${openedModel.code}`">试算</RouterLink>
        </p>
        <ModelSketch v-if="sketches[openedModel.code]" :sketch="sketches[openedModel.code]!" />
        <h3>监视内容</h3>
        <p>{{ openedModel.means }}</p>
        <h3>方法</h3>
        <p>{{ openedModel.method }}</p>
        <h3>可能的正常原因</h3>
        <ul><li v-for="cause in openedModel.innocent" :key="cause">{{ cause }}</li></ul>
        <h3>核实方法</h3>
        <p>{{ openedModel.cure }}</p>
        <template v-if="openedModel.needs"><h3>运行条件</h3><p>{{ openedModel.needs }}</p></template>
        <h3>出处</h3>
        <p>{{ openedModel.source }}</p>
        <h3>版本</h3>
        <CheckVersions :versions="openedModel.versions" />
      </div>
    </el-drawer>
  </section>
</template>

<style scoped>
h1 { margin: 0 0 var(--gap-2); }
.models { display: grid; grid-template-columns: repeat(auto-fill, minmax(220px, 1fr)); gap: var(--gap-3); }
button.card { display: flex; flex-direction: column; gap: var(--gap-2); font: inherit; font-size: 13px; color: inherit; text-align: left; cursor: pointer; }
button.card:hover { border-color: var(--accent); }
.name { display: flex; justify-content: space-between; align-items: start; gap: var(--gap-2); width: 100%; font-size: 14px; }
.foot { margin-top: auto; }
.model p, .model ul { margin: 0; overflow-wrap: anywhere; }
.tags { display: flex; align-items: center; gap: var(--gap-2); }
.model ul { padding-left: 20px; }
.model h3 { margin: var(--gap-2) 0 0; color: var(--ink-2); }
</style>
