<script setup lang="ts">
import { reactive } from 'vue'
import type { Handbook } from '../handbook'
import { conversion } from '../reckon'
import Reckoned from './Reckoned.vue'

defineProps<{ handbook: Handbook }>()
const inputs = reactive({ measured: '', oxygen: '', reference: '', limit: '' })
</script>

<template>
  <div class="pair">
    <label class="field">实测浓度 mg/m³<input v-model="inputs.measured" inputmode="decimal"></label>
    <label class="field">实测氧含量 %<input v-model="inputs.oxygen" inputmode="decimal"></label>
  </div>
  <div class="pair">
    <label class="field">基准氧含量 %<input v-model="inputs.reference" inputmode="decimal"></label>
    <label class="field">限值（选填）<input v-model="inputs.limit" inputmode="decimal"></label>
  </div>
  <Reckoned :sources="[handbook.oxygen]"
    :reckoning="inputs.measured && inputs.oxygen && inputs.reference ? conversion(inputs, handbook.oxygen, handbook.multiple.decimals) : undefined" />
  <p class="hint">浓度和氧含量均按干基计。基准氧含量见排放标准，可在“法规”中查询。</p>
</template>
