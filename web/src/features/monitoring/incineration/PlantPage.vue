<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/api/client'
import { usePage } from '@/frame/usePage'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useFollowingLoad } from '@/ui/useLoad'
import { plainText, shortText, today } from '@/ui/format'
import FurnaceCard from './FurnaceCard.vue'
import GuidanceLog from './GuidanceLog.vue'
import type { FurnaceView } from './plant'

/** 装树联: one incineration plant on one screen. */
const page = usePage(() => load.data.value?.enterpriseName)
const session = useSession()
const id = page.param('id')
const day = ref(today())
const load = useFollowingLoad(() => get(`/api/incineration/plants/${id}`, { day: day.value }))
useLive('readings', () => void load.reload())
useLive('marks', () => void load.reload())
const publicUrl = computed(() => `${location.origin}/public/embed/incineration/${id}`)
const embedCode = computed(() => `<iframe src="${publicUrl.value}" title="焚烧厂公开" width="100%" height="420"></iframe>`)

const editedFurnace = ref<FurnaceView>()
// HJ 212-2017 table B.10.
const probeWord = (code: string) => `${code[4] === '1' ? '上部' : '中部'}测点${code[5]}（${code}）`
const probes = ['i33311', 'i33312', 'i33313', 'i33314', 'i33321', 'i33322', 'i33323', 'i33324']
</script>

<template>
  <section class="page">
    <LoadState :load="load">
      <template #default="{ data }">
        <header class="head in-row-wide gap-below">
          <h1>{{ plainText(data.enterpriseName) }}</h1>
          <span class="hint">{{ data.divisionName }} · {{ shortText(data.at) }}</span>
          <StateTag v-if="data.exceedanceDaysLimit" :word="`本月超标 ${data.exceedanceDays} 天，${data.exceedanceDaysLimit} 天以上限制生产或停产整治`"
            :tone="data.exceedanceDays >= data.exceedanceDaysLimit ? 'bad' : data.exceedanceDays ? 'near' : 'good'" />
          <span class="grow" />
          <span class="day"><el-date-picker v-model="day" type="date" value-format="YYYY-MM-DD" :clearable="false" aria-label="日期" /></span>
          <RouterLink :to="`/sources/${data.enterpriseId}`">企业档案</RouterLink>
        </header>
        <p class="hint gap-below">
          装（自动监测）{{ data.furnaces.length }} 台炉；联（联网）炉温在线 {{ data.furnaces.filter(one => one.celsius !== null).length }}
          台；树（公开显示）<a :href="publicUrl" target="_blank">公开页</a>，嵌入代码：<code>{{ embedCode }}</code>
        </p>
        <div class="in-column">
          <div v-for="furnace in data.furnaces" :key="furnace.outletId">
            <FurnaceCard :furnace="furnace" :may-mark="session.may('markData')" />
            <p v-if="session.may('editSources')" class="settings">
              <button type="button" class="as-link" @click="editedFurnace = furnace">设置（名称、测点、公开）</button> <span class="hint">
                {{ furnace.shown ? '已公开' : '不公开' }}{{ furnace.spareProbes.length ? `，停用测点 ${furnace.spareProbes.join('、')}` : '' }}
              </span>
            </p>
          </div>
        </div>
        <GuidanceLog :enterprise-id="id" />
        <RequestForm v-if="editedFurnace" open method="PUT" :path="`/api/incineration/furnaces/${editedFurnace.outletId}`" title="焚烧炉设置" verb="保存"
          next="停用的测点不参与炉膛温度计算；公开的焚烧炉显示在公众网站和嵌入页上。" success="已保存焚烧炉设置" :initial="editedFurnace"
          :overrides="{ spareProbes: { kind: 'several' } }" :extra-body="{ version: editedFurnace.version }" @update:open="editedFurnace = undefined"
          @done="load.reload()">
          <template #spareProbes="{ id: control, values }">
            <el-select :id="control" v-model="values.spareProbes as string[]" multiple filterable allow-create placeholder="全部使用">
              <el-option v-for="one in probes" :key="one" :value="one" :label="probeWord(one)" />
            </el-select>
          </template>
        </RequestForm>
      </template>
    </LoadState>
  </section>
</template>

<style scoped>
.page { padding: var(--gap-3) 0; }
.day { width: 140px; } .day :deep(.el-date-editor) { width: 100%; }
code { font-size: 12px; overflow-wrap: anywhere; }
.settings { margin: 4px 0 0; }
</style>
