<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { call, get } from '@/api/client'
import { asProblem } from '@/api/problem'
import { words } from '@/api/words'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import StateTag from '@/ui/StateTag.vue'
import SettingRow from './SettingRow.vue'
import { useSetting } from './useSetting'

const { load, open, form, edit } = useSetting('map', () => get('/api/settings/map'), view => ({
  kind: view.state.version === 0 ? 'tianditu' as const : view.kind,
  key: '',
  attribution: view.attribution === view.maps[0] ? '' : view.attribution,
  service: { name: '', address: '', names: '', projection: 'EPSG:3857', firstLevel: 1, lastLevel: 18, levelShift: 0, ...view.service },
}))
const hasSavedKey = computed(() => load.data.value?.hasKey && load.data.value.kind === form.value?.kind)
const picture = ref('')
const fault = ref('')
const isTesting = ref(false)
// Whether to offer saving untested. This is offered once the service has returned no tile, because network access to it may be opened only later.
const testFailed = ref(false)
const savesUntested = ref(false)
watch(form, () => { picture.value = fault.value = ''; testFailed.value = savesUntested.value = false }, { deep: true })

async function testService() {
  isTesting.value = true
  picture.value = fault.value = ''
  try { picture.value = (await call('POST', '/api/settings/map/try', { ...form.value!, untried: false })).picture }
  catch (thrown) {
    const problem = asProblem(thrown)
    fault.value = Object.values(problem.errors)[0]?.[0] ?? problem.message
    testFailed.value = problem.code === 'base-map-untried'
  }
  finally { isTesting.value = false }
}

async function save() {
  try { await call('PUT', '/api/settings/map', { ...form.value!, untried: savesUntested.value }) }
  catch (thrown) {
    testFailed.value = asProblem(thrown).code === 'base-map-untried'
    throw thrown
  }
}
</script>

<template>
  <SettingRow v-slot="{ view }" name="map" title="底图" purpose="在点位下方显示道路、河流和地名。由服务器获取底图，密钥不发送给浏览器。" verb="设置底图" :load="load" @edit="edit">
    <p v-if="view.maps.length"><StateTag word="已设置" tone="good" /> {{ view.maps.join('、') }}</p>
    <p v-else><StateTag :word="view.state.version ? '不用底图' : '未设置'" :tone="view.state.version ? 'plain' : 'near'" /> 地图上仅显示边界和点位。</p>
    <p v-for="one in view.faults" :key="one"><StateTag word="获取失败" tone="bad" /> {{ one }}</p>
  </SettingRow>
  <ActionDialog v-if="form" v-model="form" v-model:open="open" title="底图" verb="保存" :next="form.kind === 'none' ? undefined : '保存前先试取一张底图。'" :save="save"
    @done="load.reload">
    <el-radio-group v-model="form.kind" aria-label="底图的来源">
      <el-radio v-for="kind in (['tianditu', 'own', 'none'] as const)" :key="kind" :value="kind">{{ words.BaseMapKind[kind].word }}</el-radio>
    </el-radio-group>
    <template v-if="form.kind === 'own'">
      <FormField v-slot="{ id }" field="name" label="名称" required><el-input :id="id" v-model="form.service.name" maxlength="30" /></FormField>
      <FormField v-slot="{ id }" field="address" label="瓦片地址" required hint="向地图服务的提供方索取。级别、列、行写成 {z}、{x}、{y}，密钥写成 {key}。">
        <el-input :id="id" v-model="form.service.address" />
      </FormField>
      <FormField v-slot="{ id }" field="names" label="注记地址" hint="仅在地名单独成层时填写。"><el-input :id="id" v-model="form.service.names" /></FormField>
      <FormField v-slot="{ id }" field="projection" label="投影">
        <el-select :id="id" v-model="form.service.projection">
          <el-option value="EPSG:3857" label="球面墨卡托" /><el-option value="EPSG:4490" label="经纬度（2000 国家大地坐标系）" />
        </el-select>
      </FormField>
      <FormField v-slot="{ id }" field="levels" label="级别" hint="仅在级别不从全球单张图起算时填写偏移。">
        <div class="levels">
          从 <el-input-number :id="id" v-model="form.service.firstLevel" :min="0" :max="22" :precision="0" :value-on-clear="1" :controls="false" />
          到 <el-input-number v-model="form.service.lastLevel" :min="0" :max="22" :precision="0" :value-on-clear="18" :controls="false" aria-label="最大级别" />
          偏移 <el-input-number v-model="form.service.levelShift" :min="-22" :max="22" :precision="0" :value-on-clear="0" :controls="false" aria-label="偏移" />
        </div>
      </FormField>
    </template>
    <template v-if="form.kind !== 'none'">
      <FormField v-slot="{ id }" field="key" label="密钥" :required="form.kind === 'tianditu' && !hasSavedKey"
        :hint="form.kind === 'tianditu' ? '在天地图网站的控制台创建应用，类型选“服务端”，复制其密钥。' : '地址中有 {key} 的才填。'">
        <el-input :id="id" v-model="form.key" autocomplete="off" :placeholder="hasSavedKey ? '已保存，留空表示不修改' : ''" />
      </FormField>
      <FormField v-slot="{ id }" field="attribution" label="署名和审图号" hint="显示在地图一角，按提供方的要求填写；如不填，仅显示名称。">
        <el-input :id="id" v-model="form.attribution" maxlength="100" />
      </FormField>
      <div><el-button :loading="isTesting" @click="testService">测试</el-button></div>
      <p v-if="picture" role="status">已获取底图：<img :src="picture" alt="试取的底图" width="192" height="192"></p>
      <p v-if="fault" class="fault" role="status">{{ fault }}</p>
      <el-checkbox v-if="testFailed" v-model="savesUntested">暂时无法获取，仍然保存</el-checkbox>
    </template>
  </ActionDialog>
</template>

<style scoped>
.levels .el-input-number { width: 72px; margin-right: var(--gap-2); }
img { display: block; border: 1px solid var(--line); }
</style>
